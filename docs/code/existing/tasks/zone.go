package main

import (
	"context"
	"database/sql"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"
	gormpostgres "gorm.io/driver/postgres"
)

// inZoneOfDB makes tx read columns of the type timestamp as DB does. If a PostgreSQL address has TimeZone=, GORM reads them in
// that zone, and the connections that Lockstep lends read them in UTC.
func inZoneOfDB(ctx context.Context, tx *sql.Tx) error {
	dialector, isPostgres := DB.Dialector.(*gormpostgres.Dialector)
	if !isPostgres || !strings.Contains(strings.ToLower(dialector.DSN), "timezone=") {
		return nil
	}
	_, err := tx.ExecContext(ctx, "SELECT 1", zoneSetter{})
	return err
}

// zoneSetter is a pgx.QueryRewriter, because only that gets the connection of a *sql.Tx. It leaves the statement as it is.
type zoneSetter struct{}

func (zoneSetter) RewriteQuery(_ context.Context, conn *pgx.Conn, statement string, args []any) (string, []any, error) {
	zone, err := time.LoadLocation(conn.PgConn().ParameterStatus("TimeZone"))
	if err != nil {
		return "", nil, err
	}
	codec := &pgtype.TimestampCodec{ScanLocation: zone}
	conn.TypeMap().RegisterType(&pgtype.Type{Name: "timestamp", OID: pgtype.TimestampOID, Codec: codec})
	return statement, args, nil
}
