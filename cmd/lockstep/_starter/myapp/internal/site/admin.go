package site

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

var adminRules = []actors.Rule{
	actors.Operators(func(ctx context.Context, _ actors.AdminRequest) error {
		return actors.AllowIf(UserOf(ctx).Admin)
	}),
}

func (a *App) adminRoutes(r chi.Router) {
	dashboard.Mount(r, "/ops", a.rt, a.live, dashboard.Name(appName))
}

// exitCode is the error of a command that has printed its answer or its problem already.
type exitCode int

func (c exitCode) Error() string {
	return fmt.Sprintf("exit code %d", int(c))
}

// runAdmin runs a command for operators. Except for test-mail, it needs no setting but DATABASE_URL.
func runAdmin(ctx context.Context, args []string) (err error) {
	if args[0] == "help" || args[0] == "-h" || args[0] == "--help" {
		fmt.Println(`"admin test-mail EMAIL" sends an e-mail with SMTP_URL and MAIL_FROM, and prints the mail server's refusal.`)
		fmt.Println(`"admin invite EMAIL" lets a person register for a week, also if REGISTRATION is closed to them.`)
		fmt.Println(`"admin disable EMAIL" signs a user out and keeps them out, and "admin enable EMAIL" lets them sign in again.`)
		fmt.Print("\"admin grant EMAIL\" gives a user the dashboard, and \"admin revoke EMAIL\" takes it away.\n\n")
		return exitCode(admin.Command(ctx, nil, args, os.Stdout, os.Stderr)) // needs no database
	}
	if args[0] == "test-mail" {
		return sendTestMail(ctx, args[1:])
	}
	a, err := openApp(ctx, config{databaseURL: databaseURL(os.Getenv), isCommand: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.close()) }()

	command := args[0]
	forUser := map[string]func(email string) error{
		"invite":  func(email string) error { return a.inviteUser(ctx, email) },
		"grant":   func(email string) error { return a.setAdmin(ctx, email, true) },
		"revoke":  func(email string) error { return a.setAdmin(ctx, email, false) },
		"disable": func(email string) error { return a.setDisabled(ctx, email, true) },
		"enable":  func(email string) error { return a.setDisabled(ctx, email, false) },
	}
	if change, ok := forUser[command]; ok {
		if len(args) != 2 || args[1] == "-h" || args[1] == "--help" {
			return fmt.Errorf("usage: admin %s EMAIL", command)
		}
		return change(args[1])
	}
	operator := WithUser(ctx, User{Admin: true}) // a person who can run this command has the database anyway
	if code := admin.Command(operator, a.rt, args, os.Stdout, os.Stderr); code != 0 {
		return exitCode(code)
	}
	return nil
}

// sendTestMail sends one e-mail at once, without a job, so that the operator sees the mail server's answer.
func sendTestMail(ctx context.Context, args []string) error {
	if len(args) != 1 || !strings.Contains(args[0], "@") {
		return errors.New("usage: admin test-mail EMAIL")
	}
	server, err := loadMailer(os.Getenv, false)
	if err != nil {
		return err
	}
	err = server.send(ctx, message{to: args[0], subject: "A test of " + appName, body: "The application can send e-mails.\n"})
	if err != nil {
		return fmt.Errorf("send an e-mail with SMTP_URL and MAIL_FROM: %w", err)
	}
	fmt.Println("The mail server has accepted the e-mail. Check that it arrives, and not as spam.")
	return nil
}

// setAdmin gives a user the dashboard or takes it away, also on open pages.
func (a *App) setAdmin(ctx context.Context, email string, isAdmin bool) error {
	var id string
	err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		const update = `UPDATE users SET admin = $1 WHERE email = $2 RETURNING id`
		if err := tx.QueryRowContext(ctx, update, isAdmin, normalizeEmail(email)).Scan(&id); err != nil {
			return err
		}
		return EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: id})
	})
	if errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf(`no user has registered with the address %q; "admin invite" creates the account`, email)
	}
	if err != nil {
		return err
	}
	slog.Info("changed the right to open the dashboard at /ops", "user", id, "admin", isAdmin)
	return nil
}

// setDisabled keeps a user out, or lets them in again. Either change raises the password version, so no earlier session or link returns.
func (a *App) setDisabled(ctx context.Context, email string, isDisabled bool) error {
	const update = `
		UPDATE users SET disabled = $1, password_version = password_version + CASE WHEN disabled = $1 THEN 0 ELSE 1 END
		WHERE email = $2 RETURNING id`
	var id string
	err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		if err := tx.QueryRowContext(ctx, update, isDisabled, normalizeEmail(email)).Scan(&id); err != nil {
			return err
		}
		return EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: id})
	})
	if errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf("no user has registered with the address %q", email)
	}
	if err != nil {
		return err
	}
	slog.Info("changed whether a user is disabled", "user", id, "disabled", isDisabled)
	for _, f := range a.features {
		if f.afterUserDisabled == nil || !isDisabled {
			continue
		}
		if err := f.afterUserDisabled(ctx, a.db, id); err != nil {
			return fmt.Errorf("the user is disabled, but the check of the consequences has failed: %w", err)
		}
	}
	return nil
}
