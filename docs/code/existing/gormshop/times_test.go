package gormshop

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	gormpostgres "gorm.io/driver/postgres"
	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/docs/code/existing/internal/sitetest"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// withParameters returns an address that has more parameters.
func withParameters(address, parameters string) string {
	if strings.Contains(address, "?") {
		return address + "&" + parameters
	}
	return address + "?" + parameters
}

// openSimply is OpenPostgres for an application that sets PreferSimpleProtocol.
func openSimply(ctx context.Context, dsn string) (Database, error) {
	var err error
	if DB, err = gorm.Open(gormpostgres.New(gormpostgres.Config{DSN: dsn, PreferSimpleProtocol: true})); err != nil {
		return Database{}, err
	}
	db, err := postgres.Open(ctx, withParameters(dsn, "default_query_exec_mode=simple_protocol"))
	return Database{Store: db, Dialect: "postgres"}, err
}

func TestLentTransactionsWriteAndReadTimesAsDBDoes(t *testing.T) {
	const shanghai = "TimeZone=Asia/Shanghai"
	for _, c := range []struct {
		name, dialect, parameters string
		open                      func(context.Context, string) (Database, error)
	}{
		{"postgres", "postgres", "application_name=shop", OpenPostgres},
		{"postgres with TimeZone", "postgres", shanghai, OpenPostgres},
		{"postgres with PreferSimpleProtocol", "postgres", shanghai, openSimply},
		{"mysql with loc and time_zone", "mysql", "loc=Asia%2FShanghai&time_zone=" + url.QueryEscape("'+08:00'"), OpenMySQL},
		{"sqlite", "sqlite", "", OpenSQLite},
	} {
		t.Run(c.name, func(t *testing.T) {
			address := sitetest.Database(t, c.dialect)
			if c.parameters != "" {
				address = withParameters(address, c.parameters)
			}
			db, err := c.open(t.Context(), address)
			must(t, err)
			compareTimes(t, db)
		})
	}
}

// compareTimes stores one time with DB, in a form and in a commit action. It then reads all three with these and in a live query.
func compareTimes(t *testing.T, db Database) {
	noon := time.Date(2026, 1, 2, 12, 0, 0, 0, time.FixedZone("", 8*60*60))
	seen := map[string][]string{}
	read := func(reader string, db *gorm.DB) error {
		var sales []Sale
		err := db.Order("quantity").Find(&sales).Error
		for _, sale := range sales {
			seen[reader] = append(seen[reader], sale.CreatedAt.Format(time.RFC3339))
		}
		return err
	}
	sell := func(seller string, db *gorm.DB) error {
		return errors.Join(db.Create(&Sale{Code: seller, CreatedAt: noon}).Error, read(seller, db))
	}
	inCommit = func(db *gorm.DB) error { return sell("a commit action", db) }
	s := startShop(t, db)
	must(t, sell("DB", DB))
	s.post("/sell", func(_ *http.Request, db *gorm.DB, _ Purchase) error { return sell("a form", db) })
	must(t, runInCommit.Ask(actors.AsServer(t.Context()), s.rt, Suppliers.Ref("pottery"), actors.None{}))
	_, err := db.Store.(store.Tables).ReadRows(t.Context(), store.RowsRead{SQL: true, Read: func(ctx context.Context, tx any) error {
		return read("a live query", onTx(ctx, tx.(*sql.Tx)))
	}})
	must(t, errors.Join(err, read("DB afterwards", DB)))

	want := seen["DB"][0]
	for reader, count := range map[string]int{"a form": 2, "a commit action": 3, "a live query": 3, "DB afterwards": 3} {
		if got := seen[reader]; strings.Count(fmt.Sprint(got), want) != count {
			t.Errorf("%s reads %s, want %d times %s", reader, got, count, want)
		}
	}
}

// runInCommit is a message whose commit action calls inCommit.
var (
	inCommit     func(*gorm.DB) error
	callInCommit = actors.CommitAction(Suppliers, "call", func(ctx context.Context, tx *sql.Tx, _ actors.Committing[actors.None]) (actors.None, error) {
		return actors.None{}, inCommit(onTx(ctx, tx))
	})
	runInCommit = actors.Command(Suppliers, "run_in_commit", func(_ *Supplier, t *actors.Turn[Supplier], in actors.None) error {
		callInCommit.Stage(t, in)
		return nil
	})
)
