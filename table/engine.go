package table

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/export"
	"github.com/lockstep-go/lockstep/table/internal/importpage"
	"github.com/lockstep-go/lockstep/table/internal/purge"
	"github.com/lockstep-go/lockstep/table/internal/relabel"
	"github.com/lockstep-go/lockstep/table/internal/rowcheck"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/storedfile"
	"github.com/lockstep-go/lockstep/web/files"
)

// Config configures an [Engine].
type Config struct {
	// DB is the database of the runtime, with the tables of [CreateTables].
	DB *sql.DB
	// Files is the store of web.Config. It may be nil if no table has a file or an import, and in a command that neither serves pages
	// nor runs jobs.
	Files files.Store
	// Locale is for the messages of [Engine.Purge]. It may be nil.
	Locale *Locale

	// Imports has the imports of all lists. If there are any, the three functions below are required.
	Imports []Import
	// UserID returns the id of the signed-in user, or "". Only the user who has uploaded a file sees its import, and the exports of one
	// user run one after another.
	UserID func(context.Context) string
	// AsUser returns the context in which a job asks the rule of an import and stores its rows, and in which a handler changes its
	// row with [NewUpdate]. It should have what a request of that user would have now. If the user was deleted, the error is actors.ErrUnauthorized.
	AsUser func(ctx context.Context, userID string) (context.Context, error)
	// Frame returns the program's page with a title, which renders its children. An import's pages stand in it.
	Frame func(title string) templ.Component
}

// Engine does the work of all tables that needs a runtime: it exports, imports, and deletes the files and the actors that no row has. Give its
// Rules and Jobs to the runtime, and then call [Engine.Attach]. It is safe for concurrent use after that.
type Engine struct {
	cfg     Config
	host    *host
	exports *export.Queue
	imports *csvimport.Engine
	files   *storedfile.Cleaner
	purges  *purge.Engine
	labels  *relabel.Engine
}

// NewEngine returns the engine of a program. It changes nothing in the database.
func NewEngine(ctx context.Context, cfg Config) (*Engine, error) {
	if err := cfg.check(); err != nil {
		return nil, fmt.Errorf("table.NewEngine: %w", err)
	}
	locale, err := cfg.Locale.fill()
	if err != nil {
		return nil, fmt.Errorf("table.NewEngine: %w", err)
	}
	dialect, err := sqldialect.Of(ctx, cfg.DB)
	if err != nil {
		return nil, fmt.Errorf("table.NewEngine: %w", err)
	}
	h := &host{cfg: cfg, sweep: actors.Job[actors.None]("find_unused_files")} // the name is stored with its schedule
	h.checks = rowcheck.New(cfg.DB, h)
	h.sweep.Repeat(actors.Cron("47 * * * *", time.UTC), actors.None{})
	return &Engine{
		cfg:     cfg,
		host:    h,
		exports: export.NewQueue(cfg.DB),
		imports: csvimport.New(cfg.DB, dialect, h),
		files:   storedfile.NewCleaner(cfg.DB, cfg.Files, h),
		purges:  purge.New(cfg.DB, locale, h),
		labels:  relabel.New(cfg.DB, h),
	}, nil
}

func (cfg Config) check() error {
	switch {
	case cfg.DB == nil:
		return errors.New("Config.DB is nil")
	case slices.Contains(cfg.Imports, nil):
		return errors.New("Config.Imports has a nil import")
	case len(cfg.Imports) > 0 && (cfg.UserID == nil || cfg.AsUser == nil || cfg.Frame == nil):
		return errors.New("Config.Imports needs UserID, AsUser and Frame, and one of them is nil")
	}
	for _, imp := range cfg.Imports {
		if name := imp.list().Name; cfg.importNamed(name) != imp.list() {
			return fmt.Errorf("two of Config.Imports have the name %q", name)
		}
	}
	return nil
}

// importNamed returns nil if there is no such import.
func (cfg Config) importNamed(name string) *importpage.List {
	for _, imp := range cfg.Imports {
		if imp.list().Name == name {
			return imp.list()
		}
	}
	return nil
}

// Types returns the live queries of the imports. Only a runtime without [Engine.Rules] needs them in runtime.Config.Types.
func (e *Engine) Types() []actors.AnyType {
	var types []actors.AnyType
	for _, imp := range e.cfg.Imports {
		types = append(types, imp.list().Query)
	}
	return types
}

// Rules returns the rules of the imports, for actors.Rules.
func (e *Engine) Rules() []actors.Rule {
	rules := importpage.FormRules()
	for _, imp := range e.cfg.Imports {
		rules = append(rules, imp.list().Rule(e.cfg.UserID))
	}
	return rules
}

// Jobs returns the jobs find_unused_files, delete_unused_files, purge_rows, relabel_history, check_row_actors, import_rows and csv_import,
// for runtime.Config.Jobs. The first runs once an hour. It also deletes old imports and the deleted rows that have expired, and enqueues check_row_actors.
func (e *Engine) Jobs() []actors.JobExecutor {
	findUnused := func(ctx context.Context, _ actors.JobCall[actors.None]) error {
		return errors.Join(rows.ForgetExpired(ctx, e.cfg.DB, e.host), e.host.checks.Begin(ctx), e.files.DeleteAllUnused(ctx), e.imports.DeleteExpired(ctx))
	}
	return append([]actors.JobExecutor{e.host.sweep.By(findUnused), e.files.Job(), e.purges.Job(), e.labels.Job(), e.host.checks.Job()}, e.imports.Jobs()...)
}

// Attach gives the engine its runtime. Call it before that runs, and before any request is served.
func (e *Engine) Attach(rt *runtime.Runtime) {
	e.host.rt = rt
	rt.AttachRows(e.host)
}

// Middleware deletes the files that a request has replaced, or whose rows it has deleted, within seconds. Without it, they stay for up to
// an hour. On SQLite, it also makes an import end its transaction early for a request that may write.
func (e *Engine) Middleware(next http.Handler) http.Handler {
	return e.imports.Middleware(e.files.Middleware(next))
}

// Purge deletes the row with an id from a table, without any function of [Table.OnWrite] and without an undo. With it go all rows that
// ON DELETE CASCADE deletes, and their files. It is for a row to which any number of others belong, such as a team. It asks no rule.
// Call it in the function of web.Write, with its request's context.
//
// Up to 2,000 rows are deleted at once. Of more, Purge deletes only those in the tables of first, such as the memberships that give
// access. A job then deletes the others in short transactions, and the row itself last. Purge begins that only if it finds no foreign key
// or trigger that would refuse the deletion. If it finds one, the error has a message for the user.
func (e *Engine) Purge(ctx context.Context, tx *sql.Tx, table, id string, first ...string) error {
	return e.purges.Begin(ctx, tx, purge.Root{Table: table, ID: id}, first)
}

// host gives the parts of an engine what they need of the runtime and the program.
type host struct {
	cfg    Config
	rt     *runtime.Runtime // is nil until Attach
	sweep  *actors.JobType[actors.None]
	checks *rowcheck.Engine
}

// Runtime panics before Attach, which no error of a job or a request would explain as well.
func (h *host) Runtime() *runtime.Runtime {
	if h.rt == nil {
		panic("table: call Engine.Attach with the runtime before it runs or serves a request")
	}
	return h.rt
}

// Client returns what enqueues jobs.
func (h *host) Client() actors.Client { return h.Runtime() }

// Transact calls work in a transaction, with which the jobs that work enqueues commit. It takes turns with the forms of this process.
func (h *host) Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	_, err := h.Runtime().WriteRows(ctx, store.RowsWrite{
		SQL: true,
		Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			return json.RawMessage("null"), work(ctx, tx.(*sql.Tx))
		},
	})
	return err
}

// Sweep enqueues the job that finds the files and the actors of deleted rows.
func (h *host) Sweep(ctx context.Context) error {
	return h.sweep.Enqueue(ctx, h.Client(), actors.None{})
}
