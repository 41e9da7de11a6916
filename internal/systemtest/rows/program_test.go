package rows

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// The ledgers have no unique index, so that a step which takes effect twice leaves two entries.
const schema = `
	CREATE TABLE teams (id text PRIMARY KEY);
	CREATE TABLE users (id text PRIMARY KEY, name text NOT NULL);
	ALTER TABLE row_history ADD COLUMN team_id text REFERENCES teams ON DELETE CASCADE;
	ALTER TABLE deleted_rows ADD COLUMN team_id text REFERENCES teams ON DELETE CASCADE;
	CREATE TABLE invoices (
		id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
		title text NOT NULL, status text NOT NULL, reminders bigint NOT NULL DEFAULT 0, period bigint NOT NULL DEFAULT 0
	);
	CREATE INDEX invoices_by_team ON invoices (team_id, created, id);
	CREATE TABLE periods (invoice text NOT NULL);
	CREATE INDEX periods_by_invoice ON periods (invoice);
	CREATE TABLE steps (invoice text NOT NULL, run text NOT NULL, number bigint NOT NULL, period bigint NOT NULL);
	INSERT INTO teams VALUES ('acme'), ('beta');
	INSERT INTO users VALUES ('ada', 'Ada')`

const (
	stepsPerRun  = 3
	compensation = -1 // as the number of a step
)

type invoice struct {
	ID        string `json:"id" db:"id" form:"server"`
	Title     string `json:"title" db:"title" fieldtag:"title,line,export"`
	Status    string `json:"status" db:"status" fieldtag:"line,export"`
	Reminders int64  `json:"reminders" db:"reminders" form:"server"`
	Period    int64  `json:"period" db:"period" form:"server"` // how often it has begun to be unpaid
}

type dunning struct {
	Runs int `json:"runs"`
}

type step struct {
	Run    string `json:"run"`
	Number int    `json:"number"`
}

// features say what the table of a program has.
type features struct{ history, workflow, ledger bool }

// program is one process of an application that reminds of each unpaid invoice three times, a day apart.
type program struct {
	db       *sqldb.DB
	rt       *runtime.Runtime
	engine   *table.Engine
	invoices *table.Table[invoice, string]
	imports  table.Import
	files    files.Store
}

func anyone(context.Context, string) error { return nil }
func ada(context.Context) string           { return "ada" }

func openProgram(ctx context.Context, address, folder string, has features, cfg runtime.Config) (*program, error) {
	db, err := sqldb.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	p := &program{db: db, files: files.Dir(folder)}
	p.invoices = table.New[invoice](table.Scope[string]{
		Column: "team_id", Of: func(r *http.Request) string { return r.PathValue("team") },
		Users: &table.Users{Of: ada, Table: "users", Name: "name"}, Schema: new(table.Schema),
	}, table.Def{Name: "invoices", Alias: "i", History: has.history})
	one := table.NewOne("invoice", p.invoices)
	if has.workflow {
		defineDunning(one, has.ledger)
	}
	if has.ledger {
		p.invoices.OnWrite(countPeriods)
	}
	p.imports = table.NewImport("invoices", "Invoices", p.invoices, anyone, table.MayUndo(anyone))
	p.engine, err = table.NewEngine(ctx, table.Config{
		DB: db.DB, Files: p.files, Imports: []table.Import{p.imports}, UserID: ada, Frame: frame,
		AsUser: func(ctx context.Context, _ string) (context.Context, error) { return ctx, nil },
	})
	if err != nil {
		return nil, err
	}
	cfg.Jobs, cfg.Policy = p.engine.Jobs(), actors.Rules(slices.Concat(p.engine.Rules(), []actors.Rule{one.Readers(anyone)})...)
	cfg.Logger = slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
	if p.rt, err = runtime.Open(ctx, db.Store, cfg); err != nil {
		return nil, err
	}
	p.engine.Attach(p.rt)
	return p, nil
}

func (p *program) close() error { return errors.Join(p.rt.Close(), p.db.Close()) }

func defineDunning(one *table.One[invoice, string], hasLedger bool) {
	typ := table.NewActor("dunning", one, func() dunning { return dunning{} })
	remind := table.NewUpdate(typ, "remind", func(ctx context.Context, tx *sql.Tx, w table.Write[invoice, string], s step) (none actors.None, err error) {
		if s.Number != compensation {
			w.After.Reminders++
		}
		if hasLedger {
			_, err = tx.ExecContext(ctx, `INSERT INTO steps VALUES ($1, $2, $3, $4)`, w.Before.ID, s.Run, s.Number, w.Before.Period)
		}
		return none, err
	})
	flow := actors.Workflow[actors.None, actors.None](typ, "dun")
	flow.Handle(func(d *dunning, run *actors.Run[dunning], none actors.None) (actors.None, error) {
		d.Runs++
		run.OnFailure(func(error) error {
			_, err := remind.Call(run, step{run.RunID(), compensation})
			return err
		})
		for number := range stepsPerRun {
			if _, err := remind.Call(run, step{run.RunID(), number}); err != nil {
				return none, err
			}
			if err := run.Sleep("day", 24*time.Hour); err != nil {
				return none, err
			}
		}
		return none, nil
	})
	table.RunWhile(flow, func(row invoice) bool { return row.Status == "unpaid" })
}

// countPeriods notes each write with which an invoice begins to be unpaid.
func countPeriods(ctx context.Context, tx *sql.Tx, w table.Write[invoice, string]) error {
	if w.Before.Status == "unpaid" || w.After.Status != "unpaid" {
		return nil
	}
	w.After.Period++
	_, err := tx.ExecContext(ctx, `INSERT INTO periods VALUES ($1)`, w.After.ID)
	return err
}

func (p *program) write(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	_, err := p.rt.WriteRows(ctx, store.RowsWrite{SQL: true, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("null"), work(ctx, tx.(*sql.Tx))
	}})
	return err
}

// handler serves the pages of the import below /teams/{team}/invoices.
func (p *program) handler() (*web.Live, http.Handler, error) {
	live, err := web.New(p.rt, web.Config{Files: p.files, Build: "test"})
	if err != nil {
		return nil, nil, err
	}
	router := http.NewServeMux()
	p.engine.MountImport(router, live, "/teams/{team}/invoices", p.imports)
	return live, router, nil
}

func frame(string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templ.Join(templ.Raw("<!DOCTYPE html><html><body><main>"), templ.GetChildren(ctx), templ.Raw("</main></body></html>")).Render(templ.ClearChildren(ctx), w)
	})
}
