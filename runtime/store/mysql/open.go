package mysql

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

// Config configures a store. Zero fields have the documented defaults.
type Config struct {
	// Prefix begins the name of every table: a lower-case letter, then lower-case letters, digits and underscores.
	// "lockstep_" if empty.
	Prefix string
	// Connections bounds the store's own pool; 8 if zero. New uses the application's pool as it is.
	Connections int
	// QueryConnections is how many reads of live queries run at once. After Open, their connections are opened on demand beside the
	// store's pool, and the default is 12, or three times Connections if that is less. After New, they are taken from the application's
	// pool: the default is half of its size and at most 12, and a value that leaves no connection for the rest is an error.
	QueryConnections int
	// LockWait is how long a statement waits for a row that another transaction has locked, in whole seconds; 5 s if zero.
	LockWait time.Duration
	// WriteLimit bounds the commit actions of a turn together, and a function of web.Write; 5 s if zero.
	WriteLimit time.Duration
	// Limit bounds each statement, and the wait for a connection if the caller's ctx does not; 15 s if zero. It must be longer than LockWait.
	Limit time.Duration
	// Document is the size in bytes of the largest document that the runtime will store; 5 MiB, the runtime's default for states, if
	// zero. Open and New refuse a server that cannot accept this size.
	Document int
	// NoUpgrade opens the database as it is, for the commands of operators: Open and New create or change no table or routine.
	// They fail if the store's tables are missing or have another format. If only the additions of a later release are missing, they log
	// a warning, and the calls that need those fail. The store still writes rows.
	NoUpgrade bool
	// Logger gets warnings about settings that weaken the server's guarantees. Nil is slog.Default().
	Logger *slog.Logger
}

var prefixPattern = regexp.MustCompile(`^[a-z][a-z0-9_]*$`)

// packetOverhead is the space that a statement needs in a packet in addition to its largest document.
const packetOverhead = 64 << 10

func (c Config) complete() (Config, error) {
	var problems []error
	if c.Prefix == "" {
		c.Prefix = defaultPrefix
	}
	if !prefixPattern.MatchString(c.Prefix) || len(c.Prefix) > 30 {
		problems = append(problems, fmt.Errorf("prefix %q: must be a-z, then at most 29 of a-z, 0-9 and _", c.Prefix))
	}
	if c.Connections == 0 {
		c.Connections = 8
	}
	if c.LockWait == 0 {
		c.LockWait = 5 * time.Second
	}
	if c.Limit == 0 {
		c.Limit = 15 * time.Second
	}
	if c.WriteLimit == 0 {
		c.WriteLimit = 5 * time.Second
	}
	if c.Document == 0 {
		c.Document = 5 << 20
	}
	if c.Connections < 0 || c.Document < 0 {
		problems = append(problems, fmt.Errorf("%d connections, documents of %d bytes: must be positive", c.Connections, c.Document))
	}
	if c.WriteLimit < 0 {
		problems = append(problems, fmt.Errorf("a WriteLimit of %v is negative", c.WriteLimit))
	}
	if c.LockWait < time.Second || c.Limit <= c.LockWait {
		problems = append(problems, fmt.Errorf("LockWait (%v) must be a second or more, and Limit (%v) longer", c.LockWait, c.Limit))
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
	db    *sql.DB
	own   bool // the pool is the store's, with sessions set up when they connect
	texts texts

	readers *sql.DB // for ReadRows, with the settings of the application: its pool, or a second one for its DSN
	writers *sql.DB // the same for WriteRows
	edits   writes.EditQueues
	mariaDB bool

	installation string // random id that the schema got when it was installed
	packet       int    // the server's max_allowed_packet
	warnings     []error

	connecting driver.Connector // of the store's own pool, without the setup of its sessions
	silence    time.Duration    // see examineSilence
	readingAge time.Duration    // maxReadingAge, except in tests
	generation atomic.Int64     // of the store's own connections; older ones are replaced

	connectLimit time.Duration // see limitHandshake
	firstConnect atomic.Int64  // how many nanoseconds the first connection took

	flushing    chan struct{} // held by the one flush that is in the database
	noWaitUntil atomic.Int64  // Unix nanoseconds until when flushes do not wait for locked actors
	closed      atomic.Bool
	closing     sync.Once
	offset      atomic.Int64 // microseconds
	statements  atomic.Int64
	commits     atomic.Int64
}

// Open opens a store with its own connection pool and installs its tables if they are missing. The DSN has the format of
// go-sql-driver/mysql, "user:password@tcp(host:3306)/database", or is a URL, "mysql://user:password@host:3306/database". White space and
// quotes around it are ignored. For a malformed DSN, Open returns a *store.InvalidDSN. The store overrides the DSN's session settings,
// such as character sets, SQL modes and isolation. Open accepts at most one Config. The caller closes the store.
func Open(ctx context.Context, dsn string, cfg ...Config) (*Store, error) {
	if len(cfg) > 1 {
		return nil, errors.New("open MySQL: more than one Config")
	}
	var c Config
	if len(cfg) == 1 {
		c = cfg[0]
	}
	s, err := newEngine(c)
	if err != nil {
		return nil, err
	}
	parsed, err := parseDSN(dsn)
	if err != nil {
		return nil, fmt.Errorf("open MySQL: %w", err)
	}
	connector, err := s.connector(parsed.Clone())
	if err != nil {
		return nil, fmt.Errorf("open MySQL: %w", err)
	}
	s.own, s.db = true, sql.OpenDB(connector)
	s.db.SetMaxOpenConns(s.cfg.Connections)
	s.db.SetMaxIdleConns(s.cfg.Connections)
	s.db.SetConnMaxIdleTime(10 * time.Minute)
	s.db.SetConnMaxLifetime(time.Hour)
	if s.readers, err = s.openForApplication(parsed.FormatDSN(), s.RowReaders()); err != nil {
		s.db.Close()
		return nil, fmt.Errorf("open MySQL: %w", err)
	}
	s.writers, _ = s.openForApplication(parsed.FormatDSN(), s.cfg.Connections) // the same DSN was just accepted
	if err := s.prepare(ctx); err != nil {
		s.Close()
		return nil, err
	}
	return newStore(s), nil
}

// New opens a store on an application's pool, which the application still owns. Each operation borrows one connection, sets up its
// session and restores the settings afterwards. A pool of one is enough. With interpolateParams=true in the pool's DSN, every
// statement costs one round trip instead of two. Without it, MySQL (not MariaDB) also reads all pending effects when an operator asks for
// the status of the queues. The caller closes the store first and then the pool.
func New(ctx context.Context, db *sql.DB, cfg Config) (*Store, error) {
	s, err := newEngine(cfg)
	if err != nil {
		return nil, err
	}
	if size := db.Stats().MaxOpenConnections; size > 0 && cfg.QueryConnections >= max(size, 2) {
		return nil, fmt.Errorf("open MySQL: QueryConnections is %d, must be less than the %d connections of the pool, which actors and writes need too",
			cfg.QueryConnections, size)
	}
	s.db, s.readers, s.writers = db, db, db
	if err := s.prepare(ctx); err != nil {
		return nil, err
	}
	return newStore(s), nil
}

func newEngine(cfg Config) (*engine, error) {
	cfg, err := cfg.complete()
	if err != nil {
		return nil, fmt.Errorf("open MySQL: %w", err)
	}
	s := &engine{cfg: cfg, texts: texts{prefix: cfg.Prefix}, packet: 1 << 20, silence: silenceLimit, readingAge: maxReadingAge,
		flushing: make(chan struct{}, 1)}
	s.recordsStore = records.NewStore(recordsDB{s})
	return s, nil
}

// connector returns the connector of the store's own pool. It changes c.
func (s *engine) connector(c *mysql.Config) (driver.Connector, error) {
	c.Params = nil // session variables are set below, last
	c.InterpolateParams = true
	c.ClientFoundRows, c.MultiStatements, c.ColumnsWithAlias, c.ParseTime, c.RejectReadOnly = false, false, false, false, false
	c.CheckConnLiveness = true
	c.MaxAllowedPacket = 0 // the server's
	if c.Timeout == 0 {
		c.Timeout = connectLimit
	}
	c.Logger = &mysql.NopLogger{}
	if err := c.Apply(mysql.Charset("utf8mb4", "utf8mb4_bin")); err != nil {
		return nil, err
	}
	inner, err := mysql.NewConnector(c)
	if err != nil {
		return nil, invalid("the driver does not accept its parameters")
	}
	s.connecting, s.connectLimit = inner, c.Timeout
	return connector{Connector: inner, store: s, setsUp: true}, nil
}

// connector makes the connections of the store's own pools.
type connector struct {
	driver.Connector
	store  *engine
	setsUp bool // each session gets the store's settings
}

func (c connector) Connect(ctx context.Context) (driver.Conn, error) {
	generation, began := c.store.generation.Load(), time.Now()
	ctx, cancel := c.store.limitHandshake(ctx)
	defer cancel()
	connected, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, withCause(ctx, err)
	}
	dc, ok := connected.(driverConn)
	if !ok {
		connected.Close()
		return nil, fmt.Errorf("the MySQL driver's %T lacks a method that the store needs", connected)
	}
	if c.setsUp {
		if err := c.store.setUpSession(ctx, dc); err != nil {
			dc.Close()
			return nil, fmt.Errorf("set up the session: %w", withCause(ctx, err))
		}
	}
	id := listed(ctx, dc, c.store.texts.text(connectionID))
	if ctx.Err() != nil { // the driver may have closed the connection
		dc.Close()
		return nil, withCause(ctx, ctx.Err())
	}
	c.store.firstConnect.CompareAndSwap(0, int64(time.Since(began)))
	return &ownConn{dc, c.store, id, generation}, nil
}

func (s *engine) setUpSession(ctx context.Context, dc driverConn) error {
	wait := driver.NamedValue{Ordinal: 1, Value: s.lockWait()}
	_, err := dc.ExecContext(ctx, s.texts.text(sessionSettings), []driver.NamedValue{wait})
	if err == nil {
		_, err = dc.ExecContext(ctx, s.texts.text(isolationSession), nil)
	}
	return err
}

func (s *engine) lockWait() int64 { return int64(s.cfg.LockWait / time.Second) }

// prepare checks the server and installs the schema.
func (s *engine) prepare(ctx context.Context) error {
	err := s.attempts(ctx, func() error { return s.withAsIs(ctx, s.inspect) })
	if err == nil {
		err = s.migrate(ctx)
	}
	return translate("open MySQL", err)
}

// inspect refuses a server that cannot provide the store's guarantees, and warns about settings that weaken them.
func (s *engine) inspect(q *session) error {
	names, err := q.rows("SHOW SESSION VARIABLES LIKE 'transaction_isolation'")
	if err != nil {
		return err
	}
	s.texts.txIsolation = len(names) == 0
	if err := q.borrow(); err != nil {
		return err
	}
	r, _, err := q.first(serverRead)
	if err != nil {
		return err
	}
	if version := r.text(0); !supported(version) {
		return &UnsupportedServer{version}
	}
	if r.null(5) {
		return errors.New("the connection has no database")
	}
	s.mariaDB = strings.Contains(r.text(0), "MariaDB")
	s.packet = int(r.int(1))
	if s.packet < s.cfg.Document+packetOverhead {
		return &PacketLimit{s.packet, s.cfg.Document}
	}
	s.warnings = durabilityWarnings(r)
	for _, w := range s.warnings {
		s.cfg.Logger.Warn("a server setting weakens durability", "error", w)
	}
	return nil
}

// durabilityWarnings returns a warning for each server setting in r with which a crash may lose commits.
func durabilityWarnings(r row) (list []error) {
	if n := int(r.int(2)); n != 1 {
		list = append(list, &weakDurability{"innodb_flush_log_at_trx_commit", n})
	}
	if n := int(r.int(4)); r.int(3) != 0 && n != 1 {
		list = append(list, &weakDurability{"sync_binlog", n})
	}
	return list
}

var versionPattern = regexp.MustCompile(`^(?:5\.5\.5-)?(\d+)\.(\d+)\.`)

// supported reports whether the store supports a server with this VERSION(), such as "8.0.36" or "10.11.6-MariaDB-log".
func supported(version string) bool {
	m := versionPattern.FindStringSubmatch(version)
	if m == nil {
		return false
	}
	major, _ := strconv.Atoi(m[1])
	minor, _ := strconv.Atoi(m[2])
	if strings.Contains(version, "MariaDB") {
		return major > 10 || major == 10 && minor >= 6
	}
	return major >= 8
}

// Close implements Store.Close.
func (s *engine) Close() (err error) {
	s.closing.Do(func() {
		s.closed.Store(true)
		if s.own {
			err = errors.Join(s.db.Close(), s.readers.Close(), s.writers.Close())
		}
	})
	return err
}

// Dialect returns "mysql".
func (s *engine) Dialect() string { return "mysql" }

// Now returns the server's time.
func (s *engine) Now(ctx context.Context) (time.Time, error) {
	return read(ctx, s, "read the clock", func(q *session) (time.Time, error) {
		r, _, err := q.first(clockRead)
		if err != nil {
			return time.Time{}, err
		}
		return mailbox.Time(r.int(0) + s.offset.Load()), nil
	})
}

// Changes returns -1, because the server has no cheap way to detect commits of other processes.
func (s *engine) Changes(context.Context) (int64, error) { return -1, nil }

// Offset shifts the server's clock as this store sees it. It is for tests only.
func (s *engine) Offset(d time.Duration) { s.offset.Store(int64(d / time.Microsecond)) }

// Stats counts the statements and commits since the store was opened. Statements that begin and end transactions are included.
func (s *engine) Stats() store.Stats {
	return store.Stats{Statements: s.statements.Load(), Commits: s.commits.Load()}
}
