package postgres

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
)

// WithSQL calls f with a *sql.Tx that runs its statements in tx, and returns the error of f. It lets a function that has a pgx.Tx use
// libraries that need database/sql, such as GORM and sqlx:
//
//	return postgres.WithSQL(ctx, tx, func(tx *sql.Tx) error { … })
//
// The *sql.Tx works until f returns, and its statements end with ctx. Its Commit and Rollback do not end tx, and make WithSQL return an
// error. Columns have the values that pgx's own driver for database/sql gives them, but sql.ColumnType has only their names.
//
// The functions of web.Write, commit actions and live queries do not need WithSQL: they can take a *sql.Tx.
func WithSQL(ctx context.Context, tx pgx.Tx, f func(tx *sql.Tx) error) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	loan, err := lend.Open(ctx, sqlConn{tx})
	if err != nil {
		return err
	}
	defer func() {
		if ended := loan.Close(); ended && err == nil {
			err = errSQLTxEnded
		}
	}()
	return f(loan.Tx())
}

var errSQLTxEnded = errors.New("the function of postgres.WithSQL called Commit or Rollback: return nil or an error instead")

// sqlConn is a pgx.Tx as a connection of database/sql. The driver of pgx cannot adopt a connection that is in use.
type sqlConn struct{ tx pgx.Tx }

// Prepare sends nothing, because pgx prepares statements as its execution mode allows.
func (c sqlConn) Prepare(text string) (driver.Stmt, error) { return sqlStmt{c, text}, nil }

func (sqlConn) Begin() (driver.Tx, error) { return nil, errors.ErrUnsupported }
func (sqlConn) Close() error              { return nil }

// CheckNamedValue accepts all arguments, because pgx encodes them.
func (sqlConn) CheckNamedValue(*driver.NamedValue) error { return nil }

func (c sqlConn) ExecContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Result, error) {
	tag, err := c.tx.Exec(ctx, text, appendValues(nil, args)...)
	return driver.RowsAffected(tag.RowsAffected()), err
}

func (c sqlConn) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	rows, err := c.tx.Query(ctx, text, appendValues([]any{binaryColumns}, args)...)
	if err != nil {
		return nil, err
	}
	hasRow := rows.Next() // the columns are not known before
	if err := rows.Err(); err != nil {
		return nil, err
	}
	return &sqlRows{rows: rows, types: c.tx.Conn().TypeMap(), atFirstRow: hasRow}, nil
}

// binaryColumns are the types whose text depends on settings of the session. All others arrive as text.
var binaryColumns = pgx.QueryResultFormatsByOID{
	pgtype.DateOID: pgx.BinaryFormatCode, pgtype.TimestampOID: pgx.BinaryFormatCode, pgtype.TimestamptzOID: pgx.BinaryFormatCode,
	pgtype.Float4OID: pgx.BinaryFormatCode, pgtype.Float8OID: pgx.BinaryFormatCode, pgtype.ByteaOID: pgx.BinaryFormatCode,
}

func appendValues(values []any, args []driver.NamedValue) []any {
	for _, arg := range args {
		values = append(values, arg.Value)
	}
	return values
}

// sqlStmt is a statement of a sqlConn. Package lend calls only its methods that take a context.
type sqlStmt struct {
	conn sqlConn
	text string
}

func (sqlStmt) Close() error                               { return nil }
func (sqlStmt) NumInput() int                              { return -1 }
func (sqlStmt) Exec([]driver.Value) (driver.Result, error) { return nil, errors.ErrUnsupported }
func (sqlStmt) Query([]driver.Value) (driver.Rows, error)  { return nil, errors.ErrUnsupported }

func (s sqlStmt) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	return s.conn.ExecContext(ctx, s.text, args)
}

func (s sqlStmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	return s.conn.QueryContext(ctx, s.text, args)
}

// sqlRows are the rows of a query of a sqlConn.
type sqlRows struct {
	rows       pgx.Rows
	types      *pgtype.Map
	atFirstRow bool // rows has a row that Next has not returned yet
}

func (r *sqlRows) Columns() (names []string) {
	for _, field := range r.rows.FieldDescriptions() {
		names = append(names, field.Name)
	}
	return names
}

func (r *sqlRows) Close() error {
	r.rows.Close()
	return r.rows.Err()
}

func (r *sqlRows) Next(into []driver.Value) error {
	if !r.atFirstRow && !r.rows.Next() {
		return cmp.Or(r.rows.Err(), io.EOF)
	}
	r.atFirstRow = false
	fields := r.rows.FieldDescriptions()
	for i, raw := range r.rows.RawValues() {
		value, err := r.decode(fields[i], raw)
		if err != nil {
			return fmt.Errorf("decode the column %s: %w", fields[i].Name, err)
		}
		into[i] = value
	}
	return nil
}

// decode returns the value of a column for database/sql.
func (r *sqlRows) decode(field pgconn.FieldDescription, raw []byte) (driver.Value, error) {
	if raw == nil {
		return nil, nil
	}
	switch field.DataTypeOID {
	case pgtype.JSONOID, pgtype.JSONBOID, pgtype.XMLOID:
		return bytes.Clone(raw), nil
	case pgtype.BoolOID, pgtype.ByteaOID, pgtype.Int2OID, pgtype.Int4OID, pgtype.Int8OID, pgtype.OIDOID, pgtype.CIDOID, pgtype.XIDOID,
		pgtype.Float4OID, pgtype.Float8OID, pgtype.DateOID, pgtype.TimestampOID, pgtype.TimestamptzOID:
		if typ, ok := r.types.TypeForOID(field.DataTypeOID); ok {
			return typ.Codec.DecodeDatabaseSQLValue(r.types, field.DataTypeOID, field.Format, raw)
		}
	}
	return string(raw), nil
}
