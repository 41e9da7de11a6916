package site

// This file decides who may get an account. The answer to a request for a link is the same for everyone, so that it reveals no
// account. The decision is made again when the link is sent and when it is used, so closing a site also ends older links.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

const siteInvitationLifetime = 7 * 24 * time.Hour // siteInvitationText and inviteUser name it

// registrationPolicy is the setting REGISTRATION. Its zero value lets anyone register.
type registrationPolicy struct {
	isClosed bool     // only people whom an admin has invited can register, and those with an address at one of the domains
	domains  []string // as normalizeEmail spells them
}

// SendSiteInvitation mails the invitation of "admin invite". It is a job, because a command has no mail server.
var SendSiteInvitation = actors.Job[Recipient]("send_site_invitation")

const registrationChoices = `"open" for anyone, "invitation" for those whom an admin invites, or domains such as "example.com example.org"`

// loadRegistrationPolicy has a default only in development, because a user can change all shared rows.
func loadRegistrationPolicy(getenv func(string) string, development bool) (registrationPolicy, error) {
	setting := strings.Trim(getenv("REGISTRATION"), " \t\r\n\"'") // docker run --env-file keeps quotes
	if setting == "" && !development {
		return registrationPolicy{}, errors.New("REGISTRATION is not set: say who can register, with " + registrationChoices)
	}
	switch strings.ToLower(setting) {
	case "", "open":
		return registrationPolicy{}, nil
	case "invitation":
		return registrationPolicy{isClosed: true}, nil
	}
	policy := registrationPolicy{isClosed: true}
	for typed := range strings.FieldsSeq(strings.ReplaceAll(setting, ",", " ")) {
		policy.domains = append(policy.domains, domainOfEmail(normalizeEmail("someone@"+typed)))
	}
	if len(policy.domains) == 0 || slices.Contains(policy.domains, "") {
		return registrationPolicy{}, fmt.Errorf("REGISTRATION is %q, and must be %s", setting, registrationChoices)
	}
	return policy, nil
}

// hasDomainOf reports whether a normalized address is at one of the domains. A subdomain is another domain.
func (p registrationPolicy) hasDomainOf(email string) bool {
	return slices.Contains(p.domains, domainOfEmail(email))
}

// domainList names the domains in a sentence.
func (p registrationPolicy) domainList() string {
	return strings.Join(p.domains, " or ")
}

func domainOfEmail(email string) string {
	_, domain, _ := strings.Cut(email, "@")
	return domain
}

type registrationPolicyKey struct{}

// provideRegistrationPolicy lets pages say who can register.
func (a *App) provideRegistrationPolicy(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), registrationPolicyKey{}, a.config.registration)))
	})
}

func registrationPolicyOf(ctx context.Context) registrationPolicy {
	policy, _ := ctx.Value(registrationPolicyKey{}).(registrationPolicy)
	return policy
}

// mayRegister reports whether a normalized address may get an account now. Each way to an account must ask it.
func (a *App) mayRegister(ctx context.Context, tx *sql.Tx, email string) (bool, error) {
	if policy := a.config.registration; !policy.isClosed || policy.hasDomainOf(email) {
		return true, nil
	}
	inviter, err := a.inviterOf(ctx, tx, email)
	return inviter == adminInviter, err
}

// inviterRank says who has sent the open invitations of an address. Any user can create a team and invite to it, so only the invitation
// of an admin or an operator opens a closed site.
type inviterRank int

const (
	noInviter inviterRank = iota
	userInviter
	adminInviter
)

// inviterOf returns the highest rank among those who have invited an address, with "admin invite" or in a feature such as teams.
func (a *App) inviterOf(ctx context.Context, tx *sql.Tx, email string) (inviterRank, error) {
	const find = `SELECT count(*) > 0 FROM users WHERE email = $1 AND invited_until > $2`
	var isInvited bool
	if err := tx.QueryRowContext(ctx, find, email, time.Now().Unix()).Scan(&isInvited); err != nil {
		return noInviter, err
	}
	if isInvited {
		return adminInviter, nil
	}
	highest := noInviter
	for _, f := range a.features {
		if f.invites == nil {
			continue
		}
		inviter, err := f.invites(ctx, tx, email)
		if err != nil {
			return noInviter, err
		}
		highest = max(highest, inviter)
	}
	return highest, nil
}

// endAdmission is for an address that a user gives up. On a closed site, its invitations have given an account, and must not give another.
func (a *App) endAdmission(ctx context.Context, tx *sql.Tx, email string) error {
	for _, f := range a.features {
		if f.endAdminInvitations == nil || !a.config.registration.isClosed {
			continue
		}
		if err := f.endAdminInvitations(ctx, tx, email); err != nil {
			return fmt.Errorf("end the invitations of the old address: %w", err)
		}
	}
	return nil
}

// inviteUser lets an address register for a week. Its account exists at once, without a password, so "admin grant" can follow.
func (a *App) inviteUser(ctx context.Context, typed string) error {
	email := normalizeEmail(typed)
	if email == "" {
		return fmt.Errorf("%q is no e-mail address", typed)
	}
	const invite = `
		INSERT INTO users (id, email, created, invited_until) VALUES ($1, $2, $3, $4)
		ON CONFLICT (email) DO UPDATE SET invited_until = excluded.invited_until WHERE users.password_hash = '' AND NOT users.disabled
		RETURNING id`
	now := time.Now()
	var id string
	err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		if err := tx.QueryRowContext(ctx, invite, rand.Text(), email, now.Unix(), now.Add(siteInvitationLifetime).Unix()).Scan(&id); err != nil {
			return err
		}
		return SendSiteInvitation.Enqueue(ctx, a.rt, Recipient{UserID: id})
	})
	if errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf(`%q has an account already; if that is disabled, use "admin enable"`, typed)
	}
	if err != nil {
		return err
	}
	slog.Info("invited a user, who can register for a week; the running application sends the e-mail", "user", id)
	return nil
}

const siteInvitationText = `You are invited to %s. Open this link within a week, and register as %s:

%s/register

If you have not expected this invitation, you can ignore this e-mail.
`

// sendSiteInvitation sends nothing if the user has registered or was disabled while the job waited.
func (a *App) sendSiteInvitation(ctx context.Context, job actors.JobCall[Recipient]) error {
	acc, err := accountFrom(a.db.QueryRowContext(ctx, selectAccount+`WHERE id = $1 AND password_hash = '' AND NOT disabled`, job.In.UserID))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	return a.config.mailer.send(ctx, message{
		to:      acc.email,
		subject: "An invitation to " + appName,
		body:    fmt.Sprintf(siteInvitationText, appName, acc.email, a.config.baseURL),
	})
}
