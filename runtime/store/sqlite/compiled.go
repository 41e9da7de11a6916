package sqlite

import (
	"context"
	"database/sql/driver"
	"regexp"
)

const (
	maxCompiled     = 64      // statements of the application that one connection keeps
	maxCompiledText = 8 << 10 // bytes; longer ones have lists of values, and rarely return
)

// reusable matches the statements whose effect does not begin when they are compiled, as that of some pragmas does.
var reusable = regexp.MustCompile(`^\s*(?i:SELECT|WITH|INSERT|UPDATE|DELETE)\s`)

// directConn is a connection of modernc.org/sqlite.
type directConn interface {
	driver.Conn
	driver.ConnPrepareContext
	driver.ExecerContext
	driver.QueryerContext
}

// compiled is a connection that keeps the statements of live queries and of writes. Compiling a statement takes longer than running most,
// and that of a write includes all triggers of its table. SQLite compiles it again by itself after a change of the schema.
//
// A statement is out of the map while it runs or its rows are open, so the same text can run inside of its own loop.
type compiled struct {
	directConn
	idle map[string]driver.Stmt
}

// forApplication returns the connection that is lent to application code. One that the application has wrapped, as for tracing, stays as it is.
func (c *conn) forApplication() driver.Conn {
	direct, ok := c.dc.(directConn)
	if !ok || handleOf(c.dc) == 0 || unwrapped(c.dc) != c.dc {
		return c.dc
	}
	if c.compiled == nil {
		c.compiled = &compiled{direct, map[string]driver.Stmt{}}
	}
	return c.compiled
}

// ExecContext implements driver.ExecerContext.
func (c *compiled) ExecContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Result, error) {
	if !isReusable(text) {
		return c.directConn.ExecContext(ctx, text, args)
	}
	st, err := c.take(ctx, text)
	if err != nil {
		return nil, err
	}
	defer c.keep(text, st)
	return st.(driver.StmtExecContext).ExecContext(ctx, args)
}

// QueryContext implements driver.QueryerContext.
func (c *compiled) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	if !isReusable(text) {
		return c.directConn.QueryContext(ctx, text, args)
	}
	st, err := c.take(ctx, text)
	if err != nil {
		return nil, err
	}
	rows, err := st.(driver.StmtQueryContext).QueryContext(ctx, args)
	if err != nil {
		c.keep(text, st)
		return nil, err
	}
	return &compiledRows{rows.(typedRows), func() { c.keep(text, st) }}, nil
}

func isReusable(text string) bool { return len(text) <= maxCompiledText && reusable.MatchString(text) }

func (c *compiled) take(ctx context.Context, text string) (driver.Stmt, error) {
	if st, ok := c.idle[text]; ok {
		delete(c.idle, text)
		return st, nil
	}
	return c.PrepareContext(ctx, text)
}

// keep puts a statement back. If there is no room, it drops any other one.
func (c *compiled) keep(text string, st driver.Stmt) {
	c.drop(text)
	for other := range c.idle {
		if len(c.idle) < maxCompiled {
			break
		}
		c.drop(other)
	}
	c.idle[text] = st
}

func (c *compiled) drop(text string) {
	if st, ok := c.idle[text]; ok {
		delete(c.idle, text)
		_ = st.Close() // it would repeat the error of its last run
	}
}

// dropAll finalizes the statements. c may be nil.
func (c *compiled) dropAll() {
	if c != nil {
		for text := range c.idle {
			c.drop(text)
		}
	}
}

// typedRows are the rows of modernc.org/sqlite, with all that sql.Rows.ColumnTypes asks for.
type typedRows interface {
	driver.RowsColumnTypeDatabaseTypeName
	driver.RowsColumnTypeLength
	driver.RowsColumnTypeNullable
	driver.RowsColumnTypePrecisionScale
	driver.RowsColumnTypeScanType
}

type compiledRows struct {
	typedRows
	release func()
}

// Close implements driver.Rows. Package sql calls it once.
func (r *compiledRows) Close() error {
	defer r.release()
	return r.typedRows.Close()
}
