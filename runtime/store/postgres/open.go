package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/pgaddress"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
	"github.com/lockstep-go/lockstep/runtime/store/internal/schema"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

// Config configures a store. Zero fields have the documented defaults.
type Config struct {
	// Schema holds the tables, and is created if it does not exist. If empty, it is the connection's current schema, which is
	// public unless the role or the DSN says otherwise.
	Schema string
	// Prefix begins the name of every table: a lower-case letter, then lower-case letters, digits and underscores.
	// "lockstep_" if empty.
	Prefix string
	// Limit bounds the wait for a connection of the pool, and then a transaction of the store; 15 s each if zero.
	Limit time.Duration
	// WriteLimit bounds the commit actions of a turn together, and a function of web.Write; 5 s if zero, or half of Limit if that is less.
	// It must be shorter than Limit.
	WriteLimit time.Duration
	// QueryConnections is how many reads of live queries run at once. Their connections are opened on demand beside the pool, and closed
	// after a minute without use. If it is zero, it is 12, or three times the size of the pool if that is less.
	QueryConnections int
	// KeepsStatements declares that a proxy in front of the server keeps prepared statements, so that pgx may cache them: PgBouncer
	// does in session mode, and from 1.21 on with max_prepared_statements.
	KeepsStatements bool
	// NoNotify turns wake-ups by LISTEN and NOTIFY off. Processes then rely on polling.
	NoNotify bool
	// NoUpgrade opens the database as it is, for the commands of operators: Open and New create or change no schema, table or function.
	// They fail if the store's tables are missing or have another format. If only the additions of a later release are missing, they log
	// a warning, and the calls that need those fail. The store still writes rows.
	NoUpgrade bool
	// Logger gets warnings. Nil is slog.Default().
	Logger *slog.Logger
}

var prefixPattern = regexp.MustCompile(`^[a-z][a-z0-9_]*$`)

func (c Config) complete() (Config, error) {
	var problems []error
	if c.Prefix == "" {
		c.Prefix = namePrefix
	}
	if !prefixPattern.MatchString(c.Prefix) || len(c.Prefix) > 32 {
		problems = append(problems, fmt.Errorf("prefix %q: must be a-z, then at most 31 of a-z, 0-9 and _", c.Prefix))
	}
	if c.Limit < 0 {
		problems = append(problems, fmt.Errorf("a limit of %v is negative", c.Limit))
	}
	if len(c.Schema) > 63 {
		problems = append(problems, fmt.Errorf("schema of %d bytes: PostgreSQL allows at most 63", len(c.Schema)))
	}
	if c.Limit == 0 {
		c.Limit = 15 * time.Second
	}
	if c.WriteLimit == 0 {
		c.WriteLimit = min(5*time.Second, c.Limit/2)
	}
	if c.WriteLimit < 0 || c.Limit > 0 && c.WriteLimit >= c.Limit {
		problems = append(problems, fmt.Errorf("WriteLimit (%v) must be positive, and shorter than Limit (%v)", c.WriteLimit, c.Limit))
	}
	if c.QueryConnections < 0 {
		problems = append(problems, fmt.Errorf("QueryConnections is %d, must not be negative", c.QueryConnections))
	}
	c.Logger = cmp.Or(c.Logger, slog.Default())
	return c, errors.Join(problems...)
}

// engine implements store.Store. It is safe for concurrent use.
type engine struct {
	recordsStore

	cfg   Config
	pool  *pgxpool.Pool
	own   bool // the pool is the store's, to be closed with it
	texts []string
	// template configures all connections outside of pool. It has the settings of that pool.
	template *pgxpool.Config
	// appTexts are the statements for application transactions. They differ from texts by a comment, so that a plan made under the
	// application's settings is not reused under the store's.
	appTexts []string

	silence  time.Duration // see watch
	recent   time.Duration // age up to which a message keeps its actor active, see InstanceUpdate
	database string        // random id, assigned when the schema was installed
	proxied  bool          // there is a proxy in front of the server
	warnings []error

	closed     atomic.Bool
	offset     atomic.Int64 // microseconds
	statements atomic.Int64
	commits    atomic.Int64
	flushes    atomic.Int64 // under way
	waitAgain  atomic.Int64 // until when, in nanoseconds, no flush waits for busy instances

	edits         writes.EditQueues
	lockFreeForms sync.Map    // has the name of each form whose last edit has taken no lock
	schemaHidden  atomic.Bool // a function of WriteRows has switched to a role without USAGE on the schema

	gatherer *bus.Gatherer
	reserve  reserve
	readers  reserve // for ReadRows
	writers  reserve // for WriteRows, if the pool is the store's
	memory   memory
}

// Open opens the database of a DSN, as pgxpool.ParseConfig reads it (or the error is a *store.InvalidDSN), and installs
// or completes the schema. White space and quotes around the DSN, and "jdbc:" before a URL, are ignored. If the DSN names several
// hosts, the store uses the one that accepts writes. At most one Config is used. The caller closes the store.
func Open(ctx context.Context, dsn string, cfg ...Config) (*Store, error) {
	if len(cfg) > 1 {
		return nil, errors.New("open PostgreSQL: more than one Config")
	}
	var c Config
	if len(cfg) == 1 {
		c = cfg[0]
	}
	pc, err := pgaddress.Parse(dsn)
	if err != nil {
		return nil, fmt.Errorf("open PostgreSQL: %w", err)
	}
	pc.AfterConnect = func(_ context.Context, c *pgx.Conn) error {
		registerArrayCodecs(c.TypeMap())
		return nil
	}
	pc.ConnConfig.OnNotice = noteInterruptedWait
	s := &engine{own: true, template: pc}
	failover(pc, s.resetPools)
	if s.pool, err = pgxpool.NewWithConfig(ctx, pc); err != nil {
		return nil, fmt.Errorf("open PostgreSQL: %w", err)
	}
	if err := s.prepare(ctx, c); err != nil {
		s.pool.Close()
		return nil, pgaddress.HidePassword(err, dsn, pc)
	}
	return newStore(s), nil
}

// New opens a store on the pool of an application. The pool keeps its settings, in whichever execution mode of pgx, and stays
// open when the store is closed. While the application has all of its connections in use, the store opens an extra connection
// for its writes, so that leases do not expire while handlers wait for the pool. The error is a *Pooler if the pool's mode
// cannot work through a proxy, a *ServerTooOld below version 15, and a *ForeignSchema if the tables belong to another program.
// It wraps store.ErrSchemaTooNew if they have a later format. Tables of an earlier format are upgraded, see docs/reference/upgrading.md; only ctx
// limits how long that takes. The caller closes the store, and after it the pool.
func New(ctx context.Context, pool *pgxpool.Pool, cfg Config) (*Store, error) {
	s := &engine{pool: pool, template: pool.Config()}
	preferLastHost(s.template)
	limitCleanup(s.template)
	if err := s.prepare(ctx, cfg); err != nil {
		return nil, err
	}
	return newStore(s), nil
}

// prepare completes a store that has its pool. It checks the server and installs the schema.
func (s *engine) prepare(ctx context.Context, cfg Config) (err error) {
	if s.cfg, err = cfg.complete(); err != nil {
		return fmt.Errorf("open PostgreSQL: %w", err)
	}
	s.silence, s.recent = silenceLimit, time.Second
	s.recordsStore = records.NewStore(recordsDB{s})
	s.gatherer = bus.NewGatherer(s.cfg.Logger, s.notify)
	if err := s.checkServer(ctx); err != nil {
		return translate("open PostgreSQL", err)
	}
	s.texts = qualifyAll(s.cfg.Schema, s.cfg.Prefix)
	for _, text := range s.texts {
		s.appTexts = append(s.appTexts, text+"-- in a transaction of the application\n")
	}
	if err := s.migrate(ctx); err != nil {
		return translate(schema.Operation(s.cfg.NoUpgrade), err)
	}
	for _, w := range s.warnings {
		s.cfg.Logger.Warn("the database's settings weaken durability", "warning", w)
	}
	return nil
}

const serverInfo = `SELECT current_setting('server_version_num'), coalesce(current_schema(), ''), pg_backend_pid(),
	current_setting('synchronous_commit'), current_setting('fsync'), current_setting('synchronous_standby_names') <> ''`

// checkServer checks the server's version and durability settings, detects a proxy, and sets the default schema.
func (s *engine) checkServer(ctx context.Context) error {
	return s.withConn(ctx, false, func(ctx context.Context, c *pgxpool.Conn) error {
		mode := c.Conn().Config().DefaultQueryExecMode
		var number, schema, commit, fsync string
		var pid uint32
		var hasStandby bool
		// This one statement is not prepared: it has to work even if the execution mode does not.
		err := c.QueryRow(ctx, serverInfo, pgx.QueryExecModeExec).Scan(&number, &schema, &pid, &commit, &fsync, &hasStandby)
		if err != nil {
			return err
		}
		if version, _ := strconv.Atoi(number); version < 150000 {
			return &ServerTooOld{version}
		}
		if s.cfg.Schema == "" {
			s.cfg.Schema = schema
		}
		if s.cfg.Schema == "" {
			return errors.New("the connection has no current schema: set Config.Schema")
		}
		s.proxied = pid != c.Conn().PgConn().PID()
		if s.proxied && mode == pgx.QueryExecModeCacheStatement && !s.cfg.KeepsStatements {
			return &Pooler{mode.String()}
		}
		if commit == "off" || commit == "local" && hasStandby { // without a standby, local is the same as on
			s.warnings = append(s.warnings, &weakCommit{"synchronous_commit", commit})
		}
		if fsync == "off" {
			s.warnings = append(s.warnings, &weakCommit{"fsync", fsync})
		}
		return nil
	})
}

// Close implements Store.Close.
func (s *engine) Close() error {
	if s.closed.Swap(true) {
		return nil
	}
	s.gatherer.Close()
	s.reserve.close()
	s.readers.close()
	s.writers.close()
	if s.own {
		s.pool.Close()
	}
	return nil
}

// Dialect returns "postgres".
func (s *engine) Dialect() string { return "postgres" }

// Now returns the database's time.
func (s *engine) Now(ctx context.Context) (time.Time, error) {
	var now int64
	err := s.read(ctx, "read the clock", func(p *pipe) { p.clock(&now) })
	return mailbox.Time(now), err
}

// Offset moves the clock as this store sees it. It is for tests only.
func (s *engine) Offset(d time.Duration) {
	if by := d.Microseconds(); s.offset.Swap(by) != by {
		s.memory.forgetClock()
	}
}

// Stats counts what went to the database since it was opened; BEGIN and COMMIT are statements too.
func (s *engine) Stats() store.Stats {
	return store.Stats{Statements: s.statements.Load(), Commits: s.commits.Load()}
}

// Changes returns -1, because Listen reports the commits of other processes.
func (s *engine) Changes(context.Context) (int64, error) { return -1, nil }
