package site

// This file has the forms with which a user changes their second factor, and the operator's command.

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/a-h/templ"
	"github.com/boombuler/barcode/qr"
	"github.com/go-chi/chi/v5"
	"github.com/pquerna/otp"
	"github.com/pquerna/otp/totp"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var errFactorChanged = actors.Reject("factor_changed", "Your second factor was changed in another window. Load this page again.")

// FactorChange is the input of the forms that change a second factor.
type FactorChange struct {
	Current string `json:"current"` // the password
	Code    string `json:"code"`    // only for TurnOnFactor
}

var (
	TurnOnFactor       = views.DefineForm[FactorChange]("turn_on_factor")
	TurnOffFactor      = views.DefineForm[FactorChange]("turn_off_factor")
	RenewRecoveryCodes = views.DefineForm[FactorChange]("renew_recovery_codes")
)

// SecondFactorFeature belongs in the list of main.go.
func SecondFactorFeature() Feature {
	return Feature{
		Rules: []actors.Rule{
			EnterCode.Public(), // its handler checks the session
			web.Senders(TurnOnFactor, AnyUser),
			web.Senders(TurnOffFactor, AnyUser),
			web.Senders(RenewRecoveryCodes, AnyUser),
		},
		Jobs: func(a *App) []actors.JobExecutor {
			return []actors.JobExecutor{SendFactorNotice.By(a.sendFactorNotice)}
		},
		Routes:       (*App).factorRoutes,
		PublicRoutes: (*App).codeRoutes,
	}
}

func (a *App) factorRoutes(r chi.Router) {
	toCodes := web.Answer{Next: "/second-factor/codes", Again: a.showFactor}
	toAccount := web.Answer{Next: "/account", Flash: "Your second factor is off.", Again: a.showFactor}

	r.Get("/second-factor", a.live.Page(a.showFactor))
	r.Post("/second-factor", web.HandleCommand(a.live, TurnOnFactor, a.turnOnFactor, toCodes))
	r.Post("/second-factor/off", web.HandleCommand(a.live, TurnOffFactor, a.turnOffFactor, toAccount))
	r.Post("/second-factor/renew", web.HandleCommand(a.live, RenewRecoveryCodes, a.renewRecoveryCodes, toCodes))
	r.Get("/second-factor/codes", a.showRecoveryCodes)
}

func (a *App) showFactor(r *http.Request) (templ.Component, error) {
	ctx := r.Context()
	isOn, err := a.hasSecondFactor(ctx, UserOf(ctx).ID)
	if err != nil {
		return nil, err
	}
	if isOn {
		var left int
		err := a.db.QueryRowContext(ctx, `SELECT count(*) FROM recovery_codes WHERE user_id = $1`, UserOf(ctx).ID).Scan(&left)
		return factorOnPage(left), err
	}
	key, err := a.offeredKey(ctx)
	if err != nil {
		return nil, err
	}
	picture, err := qr.Encode(key.URL(), qr.M, qr.Auto)
	return factorOffPage(picture, key.Secret()), err
}

// offeredKey returns the secret that the user may turn on. The session keeps it, so a reload shows the one that the user has scanned.
func (a *App) offeredKey(ctx context.Context) (*otp.Key, error) {
	if offered := a.sessions.GetString(ctx, "offered_key"); offered != "" {
		return otp.NewKeyFromURL(offered)
	}
	key, err := totp.Generate(totp.GenerateOpts{Issuer: appName, AccountName: UserOf(ctx).Email})
	if err != nil {
		return nil, err
	}
	a.sessions.Put(ctx, "offered_key", key.URL())
	return key, nil
}

func (a *App) turnOnFactor(w http.ResponseWriter, r *http.Request, in FactorChange) error {
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	if !a.sessions.Exists(r.Context(), "offered_key") {
		return errFactorChanged
	}
	key, err := a.offeredKey(r.Context())
	if err != nil {
		return err
	}
	step, correct := stepOfCode(key.Secret(), normalizeCode(in.Code))
	if !correct {
		return actors.RejectField("code", "wrong", "This code is wrong. Check that your phone's clock is right.")
	}
	const insert = `INSERT INTO second_factors (user_id, secret, last_step) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`
	if err := a.issueRecoveryCodes(w, r, factorOnText, insert, acc.id, key.Secret(), step); err != nil {
		return err
	}
	a.sessions.Remove(r.Context(), "offered_key")
	slog.Info("turned a second factor on", "user", acc.id, "address", a.config.clientAddress(r))
	return nil
}

func (a *App) turnOffFactor(_ http.ResponseWriter, r *http.Request, in FactorChange) error {
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	if _, err := a.removeFactor(r.Context(), acc.id, factorOffText); err != nil {
		return err
	}
	slog.Info("turned a second factor off", "user", acc.id, "address", a.config.clientAddress(r))
	return nil
}

// removeFactor reports whether the user had a second factor, and then sends the notice.
func (a *App) removeFactor(ctx context.Context, userID, notice string) (wasOn bool, err error) {
	err = a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		wasOn, err = changesRow(ctx, tx, `DELETE FROM second_factors WHERE user_id = $1`, userID)
		if err != nil || !wasOn {
			return err
		}
		return a.notifyOfFactor(ctx, userID, notice)
	})
	return wasOn, err
}

func (a *App) renewRecoveryCodes(w http.ResponseWriter, r *http.Request, in FactorChange) error {
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	if err := a.issueRecoveryCodes(w, r, codesRenewedText, lockFactor, acc.id); err != nil {
		return err
	}
	slog.Info("renewed recovery codes", "user", acc.id, "address", a.config.clientAddress(r))
	return nil
}

// issueRecoveryCodes runs a statement that must change the user's row in second_factors, and replaces the recovery codes in the same
// transaction. A cookie takes them to the next page, because a session would store them in the database.
func (a *App) issueRecoveryCodes(w http.ResponseWriter, r *http.Request, notice, statement string, args ...any) error {
	userID := UserOf(r.Context()).ID
	var codes []string
	err := a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		changed, err := changesRow(ctx, tx, statement, args...)
		if err != nil {
			return err
		}
		if !changed {
			return errFactorChanged
		}
		if _, err := tx.ExecContext(ctx, `DELETE FROM recovery_codes WHERE user_id = $1`, userID); err != nil {
			return err
		}
		const insert = `INSERT INTO recovery_codes (user_id, code_hash) VALUES ($1, $2)`
		for range 10 {
			code := digest(rand.Text())[:20] // hexadecimal, so it has no O or l that a user could take for a digit
			if _, err := tx.ExecContext(ctx, insert, userID, digest(userID+code)); err != nil {
				return err
			}
			codes = append(codes, code)
		}
		return a.notifyOfFactor(ctx, userID, notice)
	})
	if err != nil {
		return err
	}
	a.setCookie(w, "recovery-codes-"+userID, strings.Join(codes, " "), 5*time.Minute)
	return nil
}

func (a *App) showRecoveryCodes(w http.ResponseWriter, r *http.Request) {
	cookie := "recovery-codes-" + UserOf(r.Context()).ID
	a.setCookie(w, cookie, "", -time.Second)
	a.live.Render(w, r, http.StatusOK, recoveryCodesPage(strings.Fields(a.cookie(r, cookie))))
}

// resetSecondFactor is the command "admin reset-second-factor EMAIL".
func (a *App) resetSecondFactor(ctx context.Context, email string) error {
	acc, err := accountFrom(a.db.QueryRowContext(ctx, selectAccount+`WHERE email = $1`, normalizeEmail(email)))
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return err
	}
	wasOn, err := a.removeFactor(ctx, acc.id, factorResetText)
	if err != nil || !wasOn {
		return cmp.Or(err, fmt.Errorf("no user with the address %q has a second factor", email))
	}
	slog.Info("reset a second factor", "user", acc.id)
	return nil
}
