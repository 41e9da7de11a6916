package mysql

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// querier is a connection, or an application's transaction.
type querier interface {
	ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// session runs the store's statements for one operation on one goroutine, so it may keep that operation's ctx.
type session struct {
	store *engine
	q     querier
	ctx   context.Context
	bound []any
	id    int64 // of the connection, see ownConn
	// borrowed is set if the connection is the application's, and has the store's settings.
	borrowed bool
	// unseen is set while the last question about the connection got no answer, or did not find it.
	unseen atomic.Bool

	lockClock reading // of the last statement, if that was InstancesLock
}

// limited returns the ctx of one statement. The store sets the time limit, not the caller, because the server continues a
// statement after its client has left. The ctx also ends if the server is not working on the statement.
func (s *session) limited() (context.Context, context.CancelFunc) {
	limited, cancel := context.WithTimeoutCause(s.ctx, s.store.cfg.Limit, errLimit)
	ctx, stop := s.watched(limited, sessionIdle)
	return ctx, func() {
		stop()
		cancel()
	}
}

// withCause wraps err with the reason why limited cancelled the statement, if it did.
func withCause(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	if cause := context.Cause(ctx); cause == errLimit || cause == errSilent {
		return fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

// exec runs a statement and returns how many rows the server counts.
func (s *session) exec(st statement, args ...any) (int64, error) {
	return s.execText(s.store.texts.text(st), args)
}

func (s *session) execText(text string, args []any) (int64, error) {
	s.store.statements.Add(1)
	s.lockClock = reading{}
	ctx, cancel := s.limited()
	defer cancel()
	result, err := s.q.ExecContext(ctx, text, s.bind(args)...)
	if err != nil {
		return 0, withCause(ctx, err)
	}
	return result.RowsAffected()
}

// first returns the first row, if any.
func (s *session) first(st statement, args ...any) (found row, ok bool, err error) {
	err = s.allText(s.store.texts.text(st), func(r row) error {
		if !ok {
			found, ok = r, true
		}
		return nil
	}, args)
	return found, ok, err
}

// all hands every row to each, which must not use the session.
func (s *session) all(st statement, each func(row) error, args ...any) error {
	return s.allText(s.store.texts.text(st), each, args)
}

// rows returns all rows of a text.
func (s *session) rows(text string, args ...any) (rows []row, err error) {
	err = s.allText(text, func(r row) error {
		rows = append(rows, r)
		return nil
	}, args)
	return rows, err
}

func (s *session) allText(text string, each func(row) error, args []any) error {
	s.store.statements.Add(1)
	s.lockClock = reading{}
	ctx, cancel := s.limited()
	defer cancel()
	rows, err := s.q.QueryContext(ctx, text, s.bind(args)...)
	if err != nil {
		return withCause(ctx, err)
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return err
	}
	into := make([]any, len(columns))
	for rows.Next() {
		r := make(row, len(columns))
		for i := range r {
			into[i] = &r[i]
		}
		if err := rows.Scan(into...); err != nil {
			return err
		}
		if err := each(r); err != nil {
			return err
		}
	}
	return withCause(ctx, rows.Err())
}

// many runs a statement that takes rows, in as few parts as their number and their bytes allow.
func (s *session) many(st statement, width int, args []any) (affected int64, err error) {
	for len(args) > 0 {
		n, err := s.fitting(width, args)
		if err != nil {
			return affected, err
		}
		k, err := s.execText(s.store.texts.text(st, n/width), args[:n])
		if err != nil {
			return affected, err
		}
		affected += k
		args = args[n:]
	}
	return affected, nil
}

// fitting returns how many of the arguments go into one statement.
func (s *session) fitting(width int, args []any) (int, error) {
	budget, packet := s.store.packet/4, s.store.packet-packetOverhead
	used, n := 0, 0
	for n < len(args) && n < maxWrittenRows*width {
		size := 0
		for _, a := range args[n : n+width] {
			size += length(a)
		}
		if size > packet {
			return 0, &tooLarge{size, packet}
		}
		if n > 0 && used+size > budget {
			break
		}
		used += size
		n += width
	}
	return n, nil
}

// each runs a query that takes values, in pieces.
func (s *session) each(st statement, width int, args []any, f func(row) error) error {
	for len(args) > 0 {
		n := min(len(args), maxRows*width)
		if err := s.allText(s.store.texts.text(st, n/width), f, args[:n]); err != nil {
			return err
		}
		args = args[n:]
	}
	return nil
}

// change runs an update that takes some values and then a list of keys, in pieces.
func (s *session) change(st statement, values, keys []any) error {
	for len(keys) > 0 {
		n := min(len(keys), maxRows)
		if _, err := s.execText(s.store.texts.text(st, n), append(append([]any{}, values...), keys[:n]...)); err != nil {
			return err
		}
		keys = keys[n:]
	}
	return nil
}

// values turns texts into arguments.
func values(texts []string) []any {
	args := make([]any, len(texts))
	for i, t := range texts {
		args[i] = t
	}
	return args
}

// list turns texts into arguments; none becomes one that matches nothing, since a list in SQL cannot be empty.
func list[T ~string](texts []T) []any {
	if len(texts) == 0 {
		return []any{""}
	}
	args := make([]any, len(texts))
	for i, t := range texts {
		args[i] = string(t)
	}
	return args
}

// array is a list of ids as one argument, a JSON array, for lists whose length varies too much for a statement of each length.
func array(ids []string) json.RawMessage {
	if len(ids) == 0 {
		return json.RawMessage("[]")
	}
	text, _ := json.Marshal(ids) // strings always encode
	return text
}

// bind turns arguments into what the driver takes. Texts go as bytes, so that no character set of any connection touches them,
// unless they are plain.
func (s *session) bind(args []any) []any {
	s.bound = slices.Grow(s.bound[:0], len(args))
	for _, a := range args {
		s.bound = append(s.bound, plainValue(a))
	}
	return s.bound
}

// optional is a text whose empty value is stored as NULL.
type optional string

// word is a text that goes as such and not as bytes: the value of a setting.
type word string

// moment is a time whose zero value is stored as NULL.
type moment int64

func value(a any) any {
	switch v := a.(type) {
	case nil, int64, []byte:
		return v
	case string:
		return []byte(v)
	case int:
		return int64(v)
	case bool:
		if v {
			return int64(1)
		}
		return int64(0)
	case json.RawMessage:
		if v == nil {
			return nil
		}
		return []byte(v)
	case optional:
		if v == "" {
			return nil
		}
		return []byte(v)
	case word:
		return string(v)
	case moment:
		if v == 0 {
			return nil
		}
		return int64(v)
	case time.Time:
		return mailbox.Micros(v)
	case store.Origin:
		return []byte(v)
	case store.Status:
		return []byte(v)
	}
	return fmt.Sprintf("unsupported argument %T", a) // strict columns and the suite find it
}

// plainValue is value, but returns a plain text as a string. The driver writes bytes as _binary'…', and the server looks up that character
// set for each value.
func plainValue(a any) any {
	switch v := a.(type) {
	case string:
		if isPlain(v) {
			return a
		}
	case optional:
		if v != "" && isPlain(string(v)) {
			return string(v)
		}
	}
	return value(a)
}

// isPlain reports whether a text has only lower-case ASCII letters, digits and hyphens, as ids do. No character set changes those.
func isPlain(text string) bool {
	for _, c := range []byte(text) {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return true
}

func length(a any) int {
	switch v := a.(type) {
	case string:
		return len(v)
	case []byte:
		return len(v)
	case json.RawMessage:
		return len(v)
	case optional:
		return len(v)
	}
	return 24
}

// row is one result row. Whether numbers come as such or as text depends on the protocol and the driver.
type row []any

func (r row) text(i int) string {
	switch v := r[i].(type) {
	case []byte:
		return string(v)
	case string:
		return v
	}
	return ""
}

func (r row) int(i int) int64 {
	switch v := r[i].(type) {
	case int64:
		return v
	case uint64:
		return int64(v)
	case []byte:
		n, _ := strconv.ParseInt(string(v), 10, 64)
		return n
	}
	return 0
}

func (r row) null(i int) bool { return r[i] == nil }

// doc is a document, or nil if the column is NULL.
func (r row) doc(i int) json.RawMessage {
	if r[i] == nil {
		return nil
	}
	if b, ok := r[i].([]byte); ok {
		return b
	}
	return json.RawMessage(r.text(i))
}

// time is the zero time if the column is NULL.
func (r row) time(i int) time.Time {
	return mailbox.Time(r.int(i))
}
