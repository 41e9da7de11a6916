package site

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

const (
	factorOnText     = "Your second factor was turned on."
	factorOffText    = "Your second factor was turned off."
	factorResetText  = "The people who run the site have turned your second factor off."
	codesRenewedText = "Your recovery codes were replaced."
	recoveryUsedText = "One of your recovery codes was used to sign in."

	appBlockedText      = "Your app's codes are blocked, because too many were wrong. To unblock them, sign in with a recovery code."
	recoveryBlockedText = "Your recovery codes are blocked, because too many were wrong. To unblock them, choose a new password."
)

const factorNoticeText = `%s

If you have not caused this, someone else may know your password. Choose a new one first:

%s/forgot-password

If you cannot sign in, contact the people who run the site.
`

// FactorNotice is the input of SendFactorNotice.
type FactorNotice struct {
	UserID string `json:"user_id"`
	Text   string `json:"text"`
}

var SendFactorNotice = actors.Job[FactorNotice]("send_factor_notice")

// notifyOfFactor needs the context of TransactWithJobs, so that the notice commits with its change.
func (a *App) notifyOfFactor(ctx context.Context, userID, text string) error {
	return SendFactorNotice.Enqueue(ctx, a.rt, FactorNotice{UserID: userID, Text: text})
}

func (a *App) sendFactorNotice(ctx context.Context, job actors.JobCall[FactorNotice]) error {
	acc, err := accountFrom(a.db.QueryRowContext(ctx, selectAccount+`WHERE id = $1`, job.In.UserID))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	return a.SendMail(ctx, acc.email, "Your second factor for "+appName, fmt.Sprintf(factorNoticeText, job.In.Text, a.config.baseURL))
}
