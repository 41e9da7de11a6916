package site

import (
	"context"
	"database/sql"
	"runtime"

	"github.com/alexedwards/argon2id"
	"golang.org/x/text/unicode/norm"

	"example.com/myapp/internal/value"
)

// account is a row of the table users.
type account struct {
	id              string
	email           string
	name            string
	passwordHash    string
	passwordVersion int
	isDisabled      bool
}

// isNew reports whether the account has no password yet. Until then, anyone may have entered its e-mail address.
func (acc account) isNew() bool {
	return acc.passwordHash == ""
}

const selectAccount = `SELECT id, email, name, password_hash, password_version, disabled FROM users `

// accountFrom reads the result of selectAccount. The error is sql.ErrNoRows if there is no such account.
func accountFrom(row *sql.Row) (account, error) {
	var acc account
	err := row.Scan(&acc.id, &acc.email, &acc.name, &acc.passwordHash, &acc.passwordVersion, &acc.isDisabled)
	return acc, err
}

// normalizeEmail returns the one spelling of an e-mail address that is stored and gets the e-mails, or "" if the text is no address.
func normalizeEmail(typed string) string {
	return value.NormalizeEmail(typed)
}

// hashSettings are those of OWASP's Password Storage Cheat Sheet. A hash contains its settings, so you can raise them.
var hashSettings = &argon2id.Params{Memory: 19 * 1024, Iterations: 2, Parallelism: 1, SaltLength: 16, KeyLength: 32}

// hashSlots limits the hashes that are computed at once, because each takes 19 MiB.
var hashSlots = make(chan struct{}, runtime.GOMAXPROCS(0))

// takeHashSlot waits for a slot. Unless it returns an error, the caller must call releaseHashSlot.
func takeHashSlot(ctx context.Context) error {
	select {
	case hashSlots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func releaseHashSlot() {
	<-hashSlots
}

// normalizePassword makes a password the same on all keyboards: é can be one character, or an e with an accent.
func normalizePassword(typed string) string {
	return norm.NFKC.String(typed)
}

// hashPassword is slow on purpose, so do not call it in a transaction.
func hashPassword(ctx context.Context, password string) (string, error) {
	if err := takeHashSlot(ctx); err != nil {
		return "", err
	}
	defer releaseHashSlot()
	return argon2id.CreateHash(normalizePassword(password), hashSettings)
}

// hasPassword reports whether a password is the account's. It takes as long for the zero account, so the time does not reveal who has one.
func (acc account) hasPassword(ctx context.Context, password string) (bool, error) {
	if acc.isNew() {
		_, err := hashPassword(ctx, password)
		return false, err
	}
	if err := takeHashSlot(ctx); err != nil {
		return false, err
	}
	defer releaseHashSlot()
	return argon2id.ComparePasswordAndHash(normalizePassword(password), acc.passwordHash)
}
