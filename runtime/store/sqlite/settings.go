package sqlite

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"time"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/internal/store"
)

// settings are the properties of a connection on which the results of the application's SQL depend. The connections that run commit
// actions, Write and live queries get those of the application's pool. The zero value stands for the driver's defaults.
//
// A *sql.DB does not reveal its DSN, so settings are found by asking one of its connections. Whatever concerns locks, the log and
// durability is not among them: the store decides that.
type settings struct {
	driver   driver.Driver // has the registered functions, collations and hooks
	options  url.Values    // of the driver
	pragmas  []string
	attached map[string]string // files by the name of their schema
}

// resultPragmas are the pragmas that change what a statement does or returns, and can be read.
var resultPragmas = []string{
	"foreign_keys", "recursive_triggers", "ignore_check_constraints", "trusted_schema", "legacy_alter_table", "reverse_unordered_selects",
	"full_column_names", "short_column_names", "count_changes",
}

// checkDriver returns ErrForeignDriver unless db uses the same build of SQLite as the store. It compares the builds and not the types
// of the drivers, which wrappers hide. It does not open the file.
func checkDriver(ctx context.Context, db *sql.DB) error {
	own, err := memoryPool("")
	if err != nil {
		return err
	}
	defer func() { _ = own.Close() }()
	ours, err := compileOptions(ctx, own)
	if err != nil {
		return err
	}
	theirs, err := compileOptions(ctx, db)
	if err == nil && !slices.Equal(ours, theirs) {
		return ErrForeignDriver
	}
	return err
}

func compileOptions(ctx context.Context, db *sql.DB) (options []string, err error) {
	rows, err := db.QueryContext(ctx, "PRAGMA compile_options")
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	for rows.Next() {
		var option string
		if err := rows.Scan(&option); err != nil {
			return nil, err
		}
		options = append(options, option)
	}
	return options, rows.Err()
}

// memoryPool returns a pool on an empty database, with the driver's options in query.
func memoryPool(query string) (*sql.DB, error) {
	connector, err := modernc.NewConnector(inMemory + "?" + query)
	if err != nil {
		return nil, err
	}
	return sql.OpenDB(connector), nil
}

// settingsOfOptions returns the settings that a pool with the driver's options in query would have.
func settingsOfOptions(ctx context.Context, query string) (settings, error) {
	if query == "" {
		return settings{}, nil
	}
	db, err := memoryPool(query)
	if err != nil {
		return settings{}, err
	}
	defer func() { _ = db.Close() }()
	if err := db.PingContext(ctx); err != nil && ctx.Err() == nil { // the driver's error quotes the option
		return settings{}, &store.InvalidDSN{Dialect: "sqlite", Reason: "the driver does not accept the value of one of its options"}
	}
	return settingsOf(ctx, db)
}

// settingsOf returns the settings of a pool, and leaves them as they are.
func settingsOf(ctx context.Context, db *sql.DB) (settings, error) {
	one, err := db.Conn(ctx)
	if err != nil {
		return settings{}, err
	}
	defer func() { _ = one.Close() }()
	// A statement that is cancelled could leave the connection with a changed setting.
	p := &prober{ctx: context.WithoutCancel(ctx), conn: one}
	s := settings{driver: db.Driver(), options: url.Values{}}
	for _, name := range resultPragmas {
		s.pragmas = append(s.pragmas, fmt.Sprintf("%s = %v", name, p.value("PRAGMA "+name)))
	}
	if p.value("SELECT 'a' LIKE 'A'") == int64(0) {
		s.pragmas = append(s.pragmas, "case_sensitive_like = ON")
	}
	if _, err := one.ExecContext(p.ctx, `SELECT "no such column"`); err != nil {
		s.options.Set("_dqs", "false")
	}
	s.options.Set("_defensive", strconv.FormatBool(p.isDefensive()))
	p.timeOptions(s.options)
	if p.err != nil {
		return settings{}, fmt.Errorf("read the settings of the pool: %w", p.err)
	}
	s.attached, err = databaseFiles(p.ctx, one)
	return s, err
}

// prober finds the settings of a connection by their effects. It lives for one call, so it may keep that call's ctx.
type prober struct {
	ctx  context.Context
	conn *sql.Conn
	err  error // the first one
}

// value returns the only value of a query, or nil if it has none or fails.
func (p *prober) value(query string, args ...any) (v any) {
	if err := p.conn.QueryRowContext(p.ctx, query, args...).Scan(&v); p.err == nil && !errors.Is(err, sql.ErrNoRows) {
		p.err = err
	}
	return v
}

// set sets a pragma until restore is called.
func (p *prober) set(pragma string, to int) (restore func()) {
	before := p.value("PRAGMA " + pragma)
	p.value(fmt.Sprintf("PRAGMA %s = %d", pragma, to))
	return func() { p.value(fmt.Sprintf("PRAGMA %s = %v", pragma, before)) }
}

// isDefensive reports whether the connection is in defensive mode, in which SQLite ignores the pragma writable_schema.
func (p *prober) isDefensive() bool {
	defer p.set("writable_schema", 1)()
	return p.value("PRAGMA writable_schema") == int64(0)
}

// timeOptions adds the options that say how the driver writes and reads times.
func (p *prober) timeOptions(options url.Values) {
	_, isTime := p.value("SELECT '2001-02-03 04:05:06'").(time.Time)
	options.Set("_texttotime", strconv.FormatBool(isTime))

	now := time.Now()
	integer, text := p.readTimes()
	_, isTime = integer.(time.Time)
	options.Set("_inttotime", strconv.FormatBool(isTime))
	if t, ok := text.(time.Time); ok && t.Location().String() != "" {
		options.Set("_timezone", t.Location().String())
		now = now.In(t.Location())
	}

	written := p.value("SELECT '=' || ?", now) // the sign keeps the driver from parsing the result
	for _, format := range []struct {
		option, name string
		written      any
	}{
		{"_time_integer_format", "unix", now.Unix()},
		{"_time_integer_format", "unix_milli", now.UnixMilli()},
		{"_time_integer_format", "unix_micro", now.UnixMicro()},
		{"_time_integer_format", "unix_nano", now.UnixNano()},
		{"_time_format", "sqlite", now.Format("2006-01-02 15:04:05.999999999-07:00")},
		{"_time_format", "datetime", now.Format(time.DateTime)},
		{"_time_format", "string_no_monotonic", now.Round(0)},
	} {
		if written == fmt.Sprint("=", format.written) {
			options.Set(format.option, format.name)
		}
	}
}

// readTimes returns what the driver makes of an integer and of a text in a DATETIME column. The text has an offset that no zone has. Only
// a table gives a column such a type, so readTimes creates a temporary one. If the application's authorizer denies that, it returns nil.
func (p *prober) readTimes() (integer, text any) {
	defer p.set("query_only", 0)()
	if _, err := p.conn.ExecContext(p.ctx, "BEGIN"); err != nil {
		p.err = errors.Join(p.err, err)
		return nil, nil
	}
	defer p.value("ROLLBACK")
	const read = "SELECT at FROM temp.lockstep_probe UNION ALL SELECT "
	if _, err := p.conn.ExecContext(p.ctx, "CREATE TEMP TABLE lockstep_probe (at DATETIME)"); err != nil {
		return nil, nil
	}
	return p.value(read + "1"), p.value(read + "'2001-02-03 04:05:06+01:23'")
}

// connect opens a connection with the driver and the options. The store uses the connection inside the application's wrappers, which
// would trace each of its own statements. If it cannot be reached, the connection is one of the driver that is registered as "sqlite".
func (s settings) connect(ctx context.Context, name string) (driver.Conn, error) {
	if len(s.options) > 0 {
		name += "?" + s.options.Encode()
	}
	if s.driver != nil {
		wrapped, err := s.driver.Open(name)
		if _, direct := s.driver.(*modernc.Driver); direct {
			return wrapped, err
		}
		if err == nil { // a wrapper may refuse Open, and work only with its connector
			if dc := unwrap(wrapped); dc != nil {
				return dc, nil
			}
			_ = wrapped.Close()
		}
	}
	connector, err := modernc.NewConnector(name)
	if err != nil {
		return nil, err
	}
	return connector.Connect(ctx)
}

// unwrap returns the connection of modernc.org/sqlite in dc, or nil. Wrappers have it in a method Unwrap or Raw, or in a field Conn.
func unwrap(dc driver.Conn) driver.Conn {
	switch c := dc.(type) {
	case interface{ Unwrap() driver.Conn }:
		return unwrap(c.Unwrap())
	case interface{ Raw() driver.Conn }:
		return unwrap(c.Raw())
	case modernc.HookRegisterer:
		return dc
	}
	if v := reflect.Indirect(reflect.ValueOf(dc)); v.Kind() == reflect.Struct {
		if field := v.FieldByName("Conn"); field.IsValid() {
			inner, _ := field.Interface().(driver.Conn)
			return unwrap(inner)
		}
	}
	return nil
}

// apply sets the pragmas, and attaches the files that no hook has attached.
func (s settings) apply(ctx context.Context, c *conn) error {
	for _, pragma := range s.pragmas {
		if err := c.run(ctx, "PRAGMA "+pragma); err != nil {
			return fmt.Errorf("pragma %s: %w", pragma, err)
		}
	}
	for name, file := range s.attached {
		if name == "temp" || file == "" || file == s.attached["main"] { // a transaction cannot lock one file twice
			continue
		}
		present, err := c.queryValue(ctx, "SELECT 1 FROM pragma_database_list WHERE name = ?", name)
		if err == nil && present == nil {
			err = c.run(ctx, "ATTACH ? AS ?", file, name)
		}
		if err != nil {
			return fmt.Errorf("attach %s: %w", name, err)
		}
	}
	return nil
}
