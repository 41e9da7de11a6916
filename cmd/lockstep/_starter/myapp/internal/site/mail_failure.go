package site

// This file decides whom a failed e-mail concerns. The default is the operator: the job is retried for a day, and counts as failing.

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"strings"

	"github.com/wneessen/go-mail"

	"github.com/lockstep-go/lockstep/actors"
)

// typedAddressAttempts are over before a job counts as failing, which it does after 30 seconds.
const typedAddressAttempts = 4

var (
	errBadRecipient  = errors.New("the address gets no e-mail")
	errUndeliverable = actors.Reject("undeliverable", "The mail server has refused the address.")
)

var (
	// replyStatus finds a status like 5.1.1 after the code of a reply. go-mail reads it only if the server has announced such statuses.
	replyStatus = regexp.MustCompile(`: [45]\d\d "?([45]\.\d+\.\d+)`)
	// recipientStatus has those of RFC 3463 and 7505 that blame the recipient's address or mailbox. X.1.0, X.1.7 and X.1.8 can blame the sender.
	recipientStatus = regexp.MustCompile(`^([45]\.1\.([1-46]|10)|[45]\.2\.2|5\.2\.1)$`)
	// recipientWords are those of servers that send no status, such as Exim.
	recipientWords = regexp.MustCompile(`(?i)no such user|unknown user|user unknown|unrouteable address`)
)

// explainFailure returns the error of a job for one of go-mail. It leaves out the recipient, because that error is logged.
func explainFailure(err error, recipient string) error {
	text := strings.ReplaceAll(err.Error(), recipient, "RECIPIENT")
	failed, ok := errors.AsType[*mail.SendError](err)
	switch {
	case ok && failed.Reason == mail.ErrSMTPDataClose && strings.Contains(text, os.ErrDeadlineExceeded.Error()):
		// The server has the whole e-mail, so each retry would probably deliver another copy (RFC 1047).
		return actors.Permanent(fmt.Errorf("the mail server has not confirmed the e-mail, which may have been delivered: %s", text))
	case ok && failed.Reason == mail.ErrSMTPRcptTo && blamesRecipient(text):
		refusal := fmt.Errorf("%w: %s", errBadRecipient, text)
		if failed.IsTemp() {
			return refusal
		}
		return actors.Permanent(refusal)
	}
	return errors.New(text)
}

// blamesRecipient reports whether an answer to RCPT is about the recipient. Servers also refuse a sender, a relay or a missing login there.
func blamesRecipient(answer string) bool {
	if found := replyStatus.FindStringSubmatch(answer); found != nil {
		return recipientStatus.MatchString(found[1])
	}
	return recipientWords.MatchString(answer) && !strings.Contains(strings.ToLower(answer), "sender")
}

// sendToTypedAddress sends an e-mail to an address that a visitor may have mistyped. If the server refuses that address, it returns
// errUndeliverable, which ends a job without alerting the operator. attempt is that of the job.
func (a *App) sendToTypedAddress(ctx context.Context, attempt int, m message) error {
	err := a.config.mailer.send(ctx, m)
	if errors.Is(err, errBadRecipient) && (actors.IsPermanent(err) || attempt >= typedAddressAttempts) {
		slog.Info("the mail server has refused an address that a visitor has typed", "error", err)
		return errUndeliverable
	}
	return err
}
