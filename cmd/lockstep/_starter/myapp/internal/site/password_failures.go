package site

// The limits of throttle.go only slow a stranger down. This file ends the guessing: after too many wrong passwords in a row, the right
// one is refused too. Strangers cannot use up the last attempts, and cannot keep a link for a reset from the user, so they cannot lock a user out.

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
)

const (
	// maxPasswordFailures blocks a password in all browsers. NIST SP 800-63B-4 allows no more, in section 3.2.2.
	maxPasswordFailures = 100
	// maxStrangerFailures blocks it in those in which the user has not signed in before.
	maxStrangerFailures = 80
)

// SendFailureNotice tells a user that the password is blocked. The sign-in page cannot say so, because strangers read it too.
var SendFailureNotice = actors.Job[Recipient]("send_failure_notice")

// countGuess counts a guess against the limits and as a failure, before it is checked, so that concurrent guesses cannot exceed them. It
// reports whether the password is blocked for this browser. Each address gets the same statements and one commit, and so takes as long.
func (a *App) countGuess(r *http.Request, acc account, limits []limit) (bool, error) {
	known, err := a.isKnownBrowser(r.Context(), a.cookie(r, browserCookie), acc.email)
	if err != nil {
		return false, err
	}
	allowed := maxStrangerFailures
	if known {
		allowed = maxPasswordFailures
	}
	var isBlocked bool
	err = a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		if err := a.countAttempt(r, tx, limits); err != nil {
			return err
		}
		isBlocked, err = a.countPasswordFailure(ctx, tx, acc, allowed)
		return err
	})
	return isBlocked, err
}

// countPasswordFailure reports whether the allowed failures were used up before. It counts nothing for an account without a password.
func (a *App) countPasswordFailure(ctx context.Context, tx *sql.Tx, acc account, allowed int) (bool, error) {
	const increase = `
		INSERT INTO password_failures (user_id, password_version, count)
		SELECT id, password_version, 1 FROM users WHERE id = $1 AND password_hash <> ''
		ON CONFLICT (user_id, password_version) DO UPDATE SET count = password_failures.count + 1 WHERE password_failures.count < $2
		RETURNING count`
	var count int
	err := tx.QueryRowContext(ctx, increase, acc.id, allowed).Scan(&count)
	if errors.Is(err, sql.ErrNoRows) {
		return !acc.isNew(), nil
	}
	if err != nil {
		return false, fmt.Errorf("count a wrong password: %w", err)
	}
	if count == maxStrangerFailures {
		return false, SendFailureNotice.Enqueue(ctx, a.rt, Recipient{UserID: acc.id})
	}
	return false, nil
}

func forgetPasswordFailures(ctx context.Context, tx *sql.Tx, acc account) error {
	if _, err := tx.ExecContext(ctx, `DELETE FROM password_failures WHERE user_id = $1`, acc.id); err != nil {
		return fmt.Errorf("forget the wrong passwords: %w", err)
	}
	return nil
}

const failureNoticeText = `A wrong password was entered for your account many times in a row.

To stop the guessing, your password now works only in browsers in which you have signed in before. Other browsers call it wrong.

To end that, sign in again in a browser that you have used before, or choose a new password:

%s
`

// sendFailureNotice sends nothing if the block has ended while the job waited.
func (a *App) sendFailureNotice(ctx context.Context, job actors.JobCall[Recipient]) error {
	const find = selectAccount + `
		WHERE id = $1 AND password_version IN (SELECT password_version FROM password_failures WHERE user_id = $1 AND count >= $2)`
	acc, err := accountFrom(a.db.QueryRowContext(ctx, find, job.In.UserID, maxStrangerFailures))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	return a.config.mailer.send(ctx, message{
		to:      acc.email,
		subject: "Many wrong passwords for your account at " + appName,
		body:    fmt.Sprintf(failureNoticeText, a.config.baseURL+"/forgot-password"),
	})
}
