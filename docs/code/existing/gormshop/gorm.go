// Package gormshop is a shop that uses GORM and goose beside Lockstep, on PostgreSQL, MySQL or SQLite.
package gormshop

import (
	"context"
	"database/sql"
	"errors"
	"net/http"

	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
)

// DB is the application's own handle. It is set when the program starts.
var DB *gorm.DB

// onTx returns a handle with the settings, hooks and plugins of DB that runs its statements in tx.
func onTx(ctx context.Context, tx *sql.Tx) *gorm.DB {
	db := DB.Session(&gorm.Session{Context: ctx, NewDB: true})
	db.ConnPool = tx
	db.Statement.ConnPool = tx
	db.Error = inZoneOfDB(ctx, tx)
	return db
}

// reading turns a function that uses GORM into that of a live query.
func reading[P, T any](read func(*gorm.DB, P) (T, error)) func(context.Context, *sql.Tx, P) (T, error) {
	return func(ctx context.Context, tx *sql.Tx, parameters P) (T, error) {
		result, err := read(onTx(ctx, tx), parameters)
		return result, notFound(err)
	}
}

// writing turns a function that uses GORM into that of web.WriteCommand.
func writing[In any](write func(*http.Request, *gorm.DB, In) error) func(*http.Request, *sql.Tx, In) error {
	return func(r *http.Request, tx *sql.Tx, in In) error {
		return notFound(write(r, onTx(r.Context(), tx), in))
	}
}

// notFound replaces GORM's error for a missing row with the one that gets status 404.
func notFound(err error) error {
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return actors.ErrNotFound
	}
	return err
}
