package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Pooler reports a proxy between this process and the server, such as PgBouncer, together with an execution mode that keeps
// prepared statements on the connection. These are lost if the proxy changes the server connection between transactions. Set
// default_query_exec_mode=exec in the DSN (or pgx.ConnConfig.DefaultQueryExecMode), or Config.KeepsStatements if the proxy
// keeps prepared statements.
type Pooler struct{ Mode string }

func (e *Pooler) Error() string {
	return fmt.Sprintf("there is a proxy in front of the server, and execution mode %q needs the same server connection every time: "+
		"set default_query_exec_mode=exec (or simple_protocol), or Config.KeepsStatements if the proxy keeps prepared statements", e.Mode)
}

// weakCommit is a warning: the server acknowledges commits that a power cut may lose, or a failover to its synchronous standby.
type weakCommit struct{ Setting, Value string }

func (e *weakCommit) Error() string {
	if e.Value == "local" {
		return fmt.Sprintf(`%s is "local": commits do not wait for the synchronous standby, so a failover may lose one that was acknowledged; `+
			`set it to "on" in the server, the database, the role and the DSN`, e.Setting)
	}
	return fmt.Sprintf("%s is %q: a commit that was acknowledged may be lost in a power cut", e.Setting, e.Value)
}

// ForeignSchema reports tables under the store's schema and prefix that another program created.
type ForeignSchema struct{ Schema, Prefix, Identity string }

func (e *ForeignSchema) Error() string {
	return fmt.Sprintf("the tables of schema %s with prefix %s belong to %q, not to %q", e.Schema, e.Prefix, e.Identity, identity)
}

// ServerTooOld reports a server of a version that is not supported.
type ServerTooOld struct{ Version int }

func (e *ServerTooOld) Error() string {
	return fmt.Sprintf("the server has version %d, and 150000 (15.0) is the oldest supported", e.Version)
}

var errClosed = errors.New("the store is closed")

// code returns the SQLSTATE of err, or "".
func code(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Code
	}
	return ""
}

// constraint returns the name of the violated unique constraint, without the prefix, or "".
func (s *engine) constraint(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && e.Code == "23505" {
		return strings.TrimPrefix(e.ConstraintName, s.cfg.Prefix)
	}
	return ""
}

// raced reports whether err means that a concurrent transaction inserted the same key first. A retry sees that row.
func (s *engine) raced(err error) bool {
	switch s.constraint(err) {
	case "instances_actor", "messages_pkey", "messages_sequence", "messages_key":
		return true
	}
	return false
}

// stale reports whether err means that the connection's statement cache is out of date. A retry refreshes it.
func stale(err error) bool {
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && (e.Code == "26000" || e.Code == "42P05" || e.Code == "0A000" && strings.Contains(e.Message, "cached plan"))
}

// readOnly reports whether err means that the server accepts no writes.
func readOnly(err error) bool { return code(err) == "25006" }

// transient reports whether err justifies a retry of the whole transaction.
func transient(err error) bool {
	c := code(err)
	if c == "" {
		return lost(err)
	}
	switch c[:2] {
	case "08", "53", "57", "58": // connection, resources, operator intervention, system
		return c != "57014" // query_canceled
	}
	switch c {
	case "40001", "40P01", "55P03", "55006", "XX000":
		return true
	}
	return stale(err)
}

// lost reports whether err is a connection failure without an answer from the server.
func lost(err error) bool {
	_, refused := errors.AsType[*pgconn.ConnectError](err)
	return refused || errors.Is(err, errBroken) || pgconn.SafeToRetry(err)
}

// errBroken marks an error after which the connection is closed.
var errBroken = errors.New("the connection broke")

// translate adds doing to a driver error and wraps it in the matching error of package store.
func translate(doing string, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, errBroken):
		return fmt.Errorf("%s: %w", doing, err)
	case readOnly(err):
		return fmt.Errorf("%s: %w: %w", doing, store.ErrNotWritable, err)
	case errors.Is(err, store.ErrUnclear), errors.Is(err, store.ErrTransient):
		return fmt.Errorf("%s: %w", doing, err)
	case transient(err):
		return fmt.Errorf("%s: %w: %w", doing, store.ErrTransient, err)
	}
	return fmt.Errorf("%s: %w", doing, err)
}

// actionError classifies the error of a commit action.
func actionError(err error) store.ActionError {
	switch c := code(err); {
	case c == "40001", c == "40P01", errors.Is(err, errOldSnapshot): // serialization_failure, deadlock_detected
		return store.ConflictError
	case strings.HasPrefix(c, "23"):
		return store.ConstraintError
	}
	return store.OtherError
}

// conflict reports whether a commit action lost against another transaction.
func conflict(err error) bool {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	return ok && failed.Conflict
}

// refusesContent reports whether err means that the database refuses an item for its content. Such an item can be found by writing the
// items one by one.
func refusesContent(err error) bool {
	if _, failed := errors.AsType[*store.ActionFailed](err); failed || err == nil || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, errClosed) ||
		errors.Is(err, store.ErrUnclear) || errors.Is(err, store.ErrTransient) {
		return false
	}
	c := code(err)
	if c == "" {
		return !lost(err) // found by this package: a row that contradicts the item
	}
	switch c[:2] {
	case "21", "22", "23", "54": // cardinality, data, constraint, program limit
		return true
	}
	return false
}
