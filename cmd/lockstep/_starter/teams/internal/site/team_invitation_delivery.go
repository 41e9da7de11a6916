package site

// If the mail server refuses an invited address, the page Members shows that, and the sender of the invitation gets an e-mail.

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

// OpenInvitation is what the owners of a team see.
type OpenInvitation struct {
	Email         string `db:"email"`
	Role          string `db:"role"`
	IsUndelivered bool   `db:"undelivered"`
}

// SendUndeliveredNotice tells the sender of an invitation that its e-mail was refused.
var SendUndeliveredNotice = actors.Job[InvitationKey]("send_undelivered_notice")

// deliverInvitation sends the e-mail of an invitation, and records whether its address was refused.
func (a *App) deliverInvitation(ctx context.Context, job actors.JobCall[InvitationKey], m message) error {
	const record = `UPDATE invitations SET undelivered = $3 WHERE team_id = $1 AND email = $2 AND undelivered <> $3`
	// The mark of an earlier e-mail ends first, because an error after the delivery would send another copy.
	if err := a.db.exec(ctx, record, job.In.Team, job.In.Email, false); err != nil {
		return fmt.Errorf("unmark the invitation: %w", err)
	}
	if err := a.sendToTypedAddress(ctx, job.Attempt, m); !errors.Is(err, errUndeliverable) {
		return err
	}
	return a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		if _, err := tx.ExecContext(ctx, record, job.In.Team, job.In.Email, true); err != nil {
			return fmt.Errorf("mark the invitation: %w", err)
		}
		return SendUndeliveredNotice.Enqueue(ctx, a.rt, job.In)
	})
}

const undeliveredText = `Your invitation to %s could not be delivered, because the mail server has refused that address.

Check its spelling. On this page, you can withdraw the invitation, and send another one:

%s
`

// sendUndeliveredNotice sends nothing if the invitation was withdrawn or sent again while the job waited.
func (a *App) sendUndeliveredNotice(ctx context.Context, job actors.JobCall[InvitationKey]) error {
	const isSender = `id = (SELECT sender_id FROM invitations WHERE team_id = $1 AND invitations.email = $2 AND undelivered)`
	sender, err := readUser(ctx, a.db, isSender, job.In.Team, job.In.Email)
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the sender of the invitation: %w", err)
	}
	return a.config.mailer.send(ctx, message{
		to:      sender.Email,
		subject: "Your invitation on " + appName + " was not delivered",
		body:    fmt.Sprintf(undeliveredText, job.In.Email, a.config.baseURL+job.In.Team.Path(membershipsPath)),
	})
}
