// Package pgaddress reads the address of a PostgreSQL database, for the store and for package sqldb. Its errors do not quote the address.
package pgaddress

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/address"
	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	escapeAdvice = "in a URL, characters such as : / ? # @ % of a user or password are written as %XX"
	notADSN      = `it is neither a URL like "postgres://user:password@host/database" nor keywords and values like "host=db dbname=shop"; ` + escapeAdvice
)

var (
	// settingPattern matches the name of a setting of the server.
	settingPattern = regexp.MustCompile(`^[\pL_][\pL\d_.$]*$`)
	// foreignKeywords are what other clients call the parts of an address. pgx would send them to the default host as settings.
	foreignKeywords = []string{"host", "server", "port", "user", "username", "password", "pwd", "dbname", "database"}
)

func invalid(reason string) error { return &store.InvalidDSN{Dialect: "postgres", Reason: reason} }

// normalize returns a DSN without the white space and quotes around it, and with a scheme that pgx knows.
func normalize(dsn string) string {
	dsn = address.Trim(dsn)
	scheme, rest := address.CutScheme(dsn)
	scheme, _, _ = strings.Cut(scheme, "+") // as in postgresql+psycopg
	if scheme == "postgres" || scheme == "postgresql" {
		return scheme + ":" + rest
	}
	return dsn
}

// IsURL reports whether a DSN is a URL of PostgreSQL.
func IsURL(dsn string) bool {
	dsn = normalize(dsn)
	return strings.HasPrefix(dsn, "postgres://") || strings.HasPrefix(dsn, "postgresql://")
}

// Parse returns the configuration of a DSN, or a *store.InvalidDSN. pgx takes every text with an equals sign for keywords and values,
// so Parse checks that the result makes sense.
func Parse(dsn string) (*pgxpool.Config, error) {
	cfg, err := pgxpool.ParseConfig(normalize(dsn))
	if file, ok := errors.AsType[*fs.PathError](err); ok {
		return nil, invalid("a file that it names cannot be read: " + file.Err.Error())
	}
	if err != nil {
		return nil, invalid(notADSN)
	}
	c := cfg.ConnConfig
	values := []string{c.Host, c.User, c.Database}
	for name, value := range c.RuntimeParams {
		if !settingPattern.MatchString(name) || slices.Contains(foreignKeywords, strings.ToLower(name)) {
			return nil, invalid(notADSN)
		}
		values = append(values, value)
	}
	hasDSN := func(value string) bool {
		value = strings.ToLower(value)
		return strings.Contains(value, "postgres://") || strings.Contains(value, "postgresql://") || strings.Contains(value, "password=")
	}
	isSocket := strings.HasPrefix(c.Host, "/") || strings.HasPrefix(c.Host, "@")
	if slices.ContainsFunc(values, hasDSN) || !isSocket && strings.ContainsAny(c.Host, "@;=") {
		return nil, invalid(notADSN)
	}
	return cfg, nil
}

// HidePassword returns err, or a *store.InvalidDSN if err is about a failed connection and may quote a part of the password.
func HidePassword(err error, dsn string, cfg *pgxpool.Config) error {
	if _, connecting := errors.AsType[*pgconn.ConnectError](err); connecting && mayShowPassword(dsn, cfg) {
		return fmt.Errorf("open PostgreSQL: %w", invalid(`the connection failed, and the name of its database contains "@"; `+escapeAdvice))
	}
	return err
}

// mayShowPassword reports whether an unescaped character may have made pgx take a part of the password for the port or the database,
// which its errors quote. Such a URL is not refused at once, because the name of a database may contain "@".
func mayShowPassword(dsn string, cfg *pgxpool.Config) bool {
	return strings.Contains(dsn, "://") && strings.Contains(cfg.ConnConfig.Database, "@") && !strings.Contains(dsn, "%40")
}
