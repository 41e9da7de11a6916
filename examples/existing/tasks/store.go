package main

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// openStore is postgres.Open with connections that read columns of the type timestamp in the same time zone as DB.
func openStore(ctx context.Context, dsn string) (store.Store, error) {
	var now time.Time
	if err := DB.WithContext(ctx).Raw("SELECT localtimestamp").Row().Scan(&now); err != nil {
		return nil, err
	}
	if now.Location() == time.UTC {
		return postgres.Open(ctx, dsn)
	}
	config, err := pgxpool.ParseConfig(dsn)
	if err != nil {
		return nil, err
	}
	config.AfterConnect = func(_ context.Context, conn *pgx.Conn) error {
		codec := &pgtype.TimestampCodec{ScanLocation: now.Location()}
		conn.TypeMap().RegisterType(&pgtype.Type{Name: "timestamp", OID: pgtype.TimestampOID, Codec: codec})
		return nil
	}
	pool, err := pgxpool.NewWithConfig(ctx, config)
	if err != nil {
		return nil, err
	}
	db, err := postgres.New(ctx, pool, postgres.Config{})
	if err != nil {
		pool.Close()
		return nil, err
	}
	return poolOwner{db, pool}, nil
}

// poolOwner is a store whose pool the application does not use.
type poolOwner struct {
	*postgres.Store
	pool *pgxpool.Pool
}

// SharedPool returns 0, so that the runtime does not warn that handlers could use up the pool.
func (poolOwner) SharedPool() int { return 0 }

func (s poolOwner) Close() error {
	defer s.pool.Close()
	return s.Store.Close()
}
