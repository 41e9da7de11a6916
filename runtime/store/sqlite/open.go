package sqlite

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/sqliteaddress"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

// Synchronous selects what a commit waits for.
type Synchronous string

const (
	// Full makes every commit wait until it is on the disk: what was acknowledged survives a power cut.
	Full Synchronous = "FULL"
	// UnsafeNormal does not wait: a power cut or a crash of the machine loses the last commits, though acknowledged; a
	// crash of the process does not. The file stays consistent.
	UnsafeNormal Synchronous = "NORMAL"
)

// Config configures a store. Zero fields have the documented defaults.
type Config struct {
	// Prefix begins the name of every table: a lower-case letter, then lower-case letters, digits and underscores.
	// "lockstep_" if empty.
	Prefix string
	// Synchronous is Full if empty.
	Synchronous Synchronous
	// BusyTimeout is how long a transaction waits for one of another process; 5 s if zero.
	BusyTimeout time.Duration
	// WriteLimit bounds a transaction of Write, a function of web.Write, and the commit actions of a turn together; 2 s if zero.
	WriteLimit time.Duration
	// Readers is how many connections read beside the writer; 4 if zero. In memory there are none.
	Readers int
	// QueryConnections is how many reads of live queries run at once, on further connections. They use the processors of this process, so
	// the default is twice GOMAXPROCS, at least 4 and at most 12. In memory, one read runs at a time.
	QueryConnections int
	// ForeignKeys makes SQLite enforce foreign keys in commit actions and Write. With New, they are also enforced if the pool does so.
	ForeignKeys bool
	// ShareCommits lets calls of web.Write that wait at the same time commit together, which is faster under load. They share no failure.
	// Their functions must then read only through the transaction, because a pool does not see the earlier writes of the same commit.
	// A function runs again if another one rolls that commit back.
	ShareCommits bool
	// NoUpgrade opens the database as it is, for the commands of operators: Open and New create or change no file or table.
	// They fail if the store's tables are missing or have another format. If only the additions of a later release are missing, they log
	// a warning, and the calls that need those fail. The store still writes rows.
	NoUpgrade bool
	// Logger gets warnings and the progress of an upgrade. Nil is slog.Default().
	Logger *slog.Logger
}

var prefixPattern = regexp.MustCompile(`^[a-z][a-z0-9_]*$`)

func (c Config) complete() (Config, error) {
	var problems []error
	if c.Prefix == "" {
		c.Prefix = defaultPrefix
	}
	if !prefixPattern.MatchString(c.Prefix) || len(c.Prefix) > 40 {
		problems = append(problems, fmt.Errorf("prefix %q: must be a-z, then at most 39 of a-z, 0-9 and _", c.Prefix))
	}
	if strings.HasPrefix(c.Prefix, "sqlite_") {
		problems = append(problems, fmt.Errorf("prefix %q: sqlite_ is reserved by SQLite", c.Prefix))
	}
	if c.Synchronous == "" {
		c.Synchronous = Full
	}
	if c.Synchronous != Full && c.Synchronous != UnsafeNormal {
		problems = append(problems, fmt.Errorf("synchronous %q: must be Full or UnsafeNormal", c.Synchronous))
	}
	for _, d := range []*time.Duration{&c.BusyTimeout, &c.WriteLimit} {
		if *d < 0 {
			problems = append(problems, fmt.Errorf("a duration of %v is negative", *d))
		}
	}
	if c.BusyTimeout == 0 {
		c.BusyTimeout = 5 * time.Second
	}
	if c.WriteLimit == 0 {
		c.WriteLimit = 2 * time.Second
	}
	if c.Readers < 0 {
		problems = append(problems, fmt.Errorf("%d readers: must not be negative", c.Readers))
	}
	if c.Readers == 0 {
		c.Readers = 4
	}
	if c.QueryConnections == 0 {
		c.QueryConnections = min(max(2*runtime.GOMAXPROCS(0), 4), tables.MaxReaders)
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
	texts []string
	path  string // of the file; "" in memory

	settings settings // of the writer and of rowReaders

	database string // random id, assigned when the schema was installed

	closed     chan struct{}
	closing    sync.Once
	writerLock chan struct{} // held while the writer is in use
	writer     *conn
	facade     *sql.DB    // the writer as Write lends it
	readers    chan *conn // idle ones, and a nil for each that was not opened yet; none in memory
	shared     *sql.DB    // the application's pool of one, for its in-memory database
	reads      reads      // under way on readers

	rowReaders chan *conn // like readers, for ReadRows

	groupLock  chan struct{}      // held by the call of WriteRows that writes a group, or waits for the writer to do so
	groupJoins chan *pendingWrite // unbuffered; that call receives the others from it; nil without Config.ShareCommits

	// Guarded by writerLock.
	changes     int64 // how often Changes found another data version
	dataVersion int64 // of changesOn
	changesOn   *conn

	checkpointing atomic.Bool // a checkpoint runs in the background

	offset     atomic.Int64 // microseconds
	statements atomic.Int64
	commits    atomic.Int64

	locksMu sync.Mutex
	locks   map[string]processLock
}

// Open opens or creates the database of an address: "shop.db", "~/shop.db", "sqlite:shop.db", "sqlite://dir/shop.db" (a relative path),
// "sqlite:///var/shop.db", a "file:" URI or ":memory:". For the address of a server, the error is a *store.InvalidDSN. If a file is named
// exactly like the address, such as "file:shop.db", Open uses that file and logs how to rename it.
//
// Options may follow, as in "shop.db?synchronous=unsafe_normal&prefix=shop_"; they override the Config. The options of
// modernc.org/sqlite, such as "_pragma=foreign_keys(1)" and "_time_format=sqlite", apply to the application's SQL as those of a pool do
// in New. At most one Config is used. Any number of processes on one host may open the same file. The caller closes the store.
//
// The process must not open the file with another SQLite library, such as github.com/mattn/go-sqlite3. Two libraries in one process
// release each other's locks, which corrupts the file. Open cannot detect that.
func Open(ctx context.Context, path string, cfg ...Config) (*Store, error) {
	if len(cfg) > 1 {
		return nil, errors.New("open SQLite: more than one Config")
	}
	var c Config
	if len(cfg) == 1 {
		c = cfg[0]
	}
	l, err := sqliteaddress.Locate(path, cmp.Or(c.Logger, slog.Default()))
	if err != nil {
		return nil, fmt.Errorf("open SQLite: %w", err)
	}
	c.override(l.Options)
	app, err := settingsOfOptions(ctx, l.DriverOptions().Encode())
	if err != nil {
		return nil, fmt.Errorf("open SQLite: %w", err)
	}
	s, err := open(ctx, l.Path, c, app)
	if err != nil {
		return nil, err
	}
	return newStore(s), nil
}

// New opens a store on the database that an application already has open. A file is found by PRAGMA database_list and opened
// again with the store's own connections, so that the pool and its settings stay as they are. Its pool must be one of
// modernc.org/sqlite, also behind a wrapper, or the error wraps ErrForeignDriver. Commit actions, Write and live queries give the same
// results as on the pool; the package comment lists the settings that are taken from it.
//
// A database in memory cannot be opened twice: its pool must have SetMaxOpenConns(1), which both then share, or the error is a
// *MemoryPool. The caller closes the store, and after it the pool.
func New(ctx context.Context, db *sql.DB, cfg Config) (*Store, error) {
	path, err := mainFile(ctx, db)
	if err != nil {
		return nil, fmt.Errorf("open SQLite: %w", err)
	}
	if path != "" {
		return openBeside(ctx, db, path, cfg)
	}
	if n := db.Stats().MaxOpenConnections; n != 1 {
		return nil, &MemoryPool{n}
	}
	s, err := newEngine("", cfg)
	if err != nil {
		return nil, err
	}
	s.shared = db
	if cfg.ForeignKeys {
		if _, err := db.ExecContext(ctx, "PRAGMA foreign_keys = ON"); err != nil {
			return nil, fmt.Errorf("open SQLite: %w", err)
		}
	}
	if err := s.migrate(ctx); err != nil {
		return nil, err
	}
	return newStore(s), nil
}

// openBeside opens the file of a pool. It reads the pool's settings once the file has a write-ahead log: until then, a pool without
// a busy timeout cannot read while another process installs the schema.
func openBeside(ctx context.Context, db *sql.DB, path string, cfg Config) (*Store, error) {
	if err := checkDriver(ctx, db); err != nil {
		return nil, fmt.Errorf("open SQLite: %w", err)
	}
	s, err := open(ctx, path, cfg, settings{})
	if err != nil {
		return nil, err
	}
	if s.settings, err = settingsOf(ctx, db); err == nil {
		err = s.replaceWriter(ctx)
	}
	if err != nil {
		return nil, errors.Join(translate("open "+path, err), s.Close())
	}
	return newStore(s), nil
}

type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// mainFile returns the path of the main database, "" in memory.
func mainFile(ctx context.Context, q querier) (string, error) {
	all, err := databaseFiles(ctx, q)
	if path, ok := all["main"]; ok || err != nil {
		return path, err
	}
	return "", errors.New("no main database")
}

// databaseFiles returns the paths of a connection's databases by the names of their schemas.
func databaseFiles(ctx context.Context, q querier) (map[string]string, error) {
	rows, err := q.QueryContext(ctx, "PRAGMA database_list")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	all := map[string]string{}
	for rows.Next() {
		var seq int
		var name, file string
		if err := rows.Scan(&seq, &name, &file); err != nil {
			return nil, err
		}
		all[name] = file
	}
	return all, rows.Err()
}

func newEngine(path string, cfg Config) (*engine, error) {
	cfg, err := cfg.complete()
	if err != nil {
		return nil, fmt.Errorf("open SQLite: %w", err)
	}
	s := &engine{
		cfg: cfg, path: path, texts: withPrefix(cfg.Prefix),
		closed: make(chan struct{}), writerLock: make(chan struct{}, 1), locks: map[string]processLock{},
		groupLock: make(chan struct{}, 1),
	}
	s.recordsStore = records.NewStore(recordsDB{s})
	if cfg.ShareCommits {
		s.groupJoins = make(chan *pendingWrite)
	}
	return s, nil
}

func open(ctx context.Context, path string, cfg Config, app settings) (_ *engine, err error) {
	memory := path == inMemory
	if !memory {
		if path, err = filepath.Abs(path); err != nil {
			return nil, fmt.Errorf("open SQLite: %w", err)
		}
	}
	s, err := newEngine(path, cfg)
	if err != nil {
		return nil, err
	}
	if memory {
		s.path = ""
	} else if cfg.NoUpgrade {
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("open %s: %w: check the address, or start the application once", path, fs.ErrNotExist)
		}
	}
	s.settings = app
	defer func() {
		if err != nil {
			s.Close()
		}
	}()
	if s.writer, err = s.connect(ctx, false); err != nil {
		return nil, translate("open "+path, err)
	}
	if s.path != "" {
		// SQLite's own name of the file, with links resolved, is what every process agrees on.
		name, err := s.writer.queryValue(ctx, "SELECT file FROM pragma_database_list WHERE name = 'main'")
		if err != nil {
			return nil, translate("open "+path, err)
		}
		if file, ok := name.(string); ok && file != "" {
			s.path = file
		}
		s.readers, s.rowReaders = newReaders(s.cfg.Readers), newReaders(s.RowReaders())
	}
	s.facade = newFacade(s.writer)
	if err := s.migrate(ctx); err != nil {
		return nil, err
	}
	if cfg.NoUpgrade && !memory { // a restored backup may have no write-ahead log
		if err := enableWAL(ctx, s.writer, s.cfg.BusyTimeout); err != nil {
			return nil, translate("open "+path, err)
		}
	}
	return s, nil
}

// newReaders returns a pool of n readers, none of which is open yet.
func newReaders(n int) chan *conn {
	readers := make(chan *conn, n)
	for range n {
		readers <- nil
	}
	return readers
}

// connect opens one connection with the application's settings, which are those of the writer and of rowReaders.
func (s *engine) connect(ctx context.Context, reader bool) (*conn, error) {
	return s.connectWith(ctx, s.settings, reader)
}

// connectWith opens one connection and sets its pragmas.
func (s *engine) connectWith(ctx context.Context, app settings, reader bool) (*conn, error) {
	name := inMemory
	if s.path != "" {
		name = fileURI(s.path)
	}
	dc, err := app.connect(ctx, name)
	if err != nil {
		return nil, err
	}
	c := newConn(dc, s.texts, &s.statements)
	if err = s.configure(ctx, c, reader); err == nil {
		err = app.apply(ctx, c)
	}
	if err == nil && s.cfg.ForeignKeys {
		err = c.run(ctx, "PRAGMA foreign_keys = ON")
	}
	if err != nil {
		dc.Close()
		return nil, err
	}
	return c, nil
}

// replaceWriter gives the store a new connection to write with. If it cannot connect, the old one stays. The caller holds writerLock,
// or has not returned the store yet.
func (s *engine) replaceWriter(ctx context.Context) error {
	c, err := s.connect(ctx, false)
	if err != nil {
		return err
	}
	s.facade.Close() // closes nothing: the connection was only lent
	s.writer.close()
	s.writer.dc.Close()
	s.writer, s.facade = c, newFacade(c)
	return nil
}

// configure sets the pragmas that the store decides, whatever a hook of the driver has set.
func (s *engine) configure(ctx context.Context, c *conn, reader bool) error {
	pragmas := []string{
		fmt.Sprintf("busy_timeout = %d", s.cfg.BusyTimeout.Milliseconds()),
		fmt.Sprintf("synchronous = %s", s.cfg.Synchronous),
		fmt.Sprintf("wal_autocheckpoint = %d", autoCheckpointPages),
		"journal_size_limit = 67108864", // a WAL that once grew is cut back
		"fullfsync = ON",                // on macOS, fsync alone leaves the commit in the cache of the drive
		"main.locking_mode = NORMAL",
		"query_only = OFF",
		"cache_size = -16384",
	}
	if reader {
		pragmas = append(pragmas, "cache_size = -4096") // SQLite empties it after each commit of another connection
	}
	for _, p := range pragmas {
		if err := c.run(ctx, "PRAGMA "+p); err != nil {
			return fmt.Errorf("pragma %s: %w", p, err)
		}
	}
	if err := keepTemporariesInMemory(ctx, c); err != nil {
		return err
	}
	if s.path != "" {
		if err := keepLogFiles(c.dc); err != nil {
			return err
		}
	}
	if s.cfg.NoUpgrade && !reader { // the rest writes to the file, which open may still refuse
		return nil
	}
	if s.path != "" && !reader {
		if err := prepareShrinking(ctx, c); err != nil {
			return err
		}
	}
	if s.path != "" {
		if err := enableWAL(ctx, c, s.cfg.BusyTimeout); err != nil {
			return err
		}
	}
	if reader {
		return c.run(ctx, "PRAGMA query_only = ON")
	}
	return nil
}

// keepTemporariesInMemory sets temp_store, unless a hook has created temporary views or triggers, which that would drop.
func keepTemporariesInMemory(ctx context.Context, c *conn) error {
	used, err := c.queryValue(ctx, "SELECT 1 FROM sqlite_temp_schema")
	if err != nil || used != nil {
		return err
	}
	return c.run(ctx, "PRAGMA temp_store = MEMORY")
}

// enableWAL turns the write-ahead log on. That needs exclusive access to the file, for which SQLite does not apply the busy
// timeout. It retries, because several processes may open a new file at once.
func enableWAL(ctx context.Context, c *conn, timeout time.Duration) error {
	end := time.Now().Add(timeout)
	for {
		mode, err := c.queryValue(ctx, "PRAGMA main.journal_mode = WAL")
		if err == nil && mode != "wal" {
			return fmt.Errorf("the database cannot have a write-ahead log, its journal mode is %v", mode)
		}
		if err == nil || !transient(code(err)) || time.Now().After(end) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// Close implements Store.Close.
func (s *engine) Close() (err error) {
	s.closing.Do(func() { err = s.close() })
	return err
}

func (s *engine) close() error {
	close(s.closed)
	var problems []error
	for _, readers := range []chan *conn{s.readers, s.rowReaders} {
		for range cap(readers) {
			if c := <-readers; c != nil {
				c.close()
				problems = append(problems, c.dc.Close())
			}
		}
	}
	if s.shared != nil {
		ctx, cancel := context.WithTimeout(context.Background(), s.cfg.BusyTimeout)
		defer cancel()
		s.withShared(ctx, func(c *conn) error { c.close(); return nil }) // a closed pool has released the statements already
	} else {
		s.writerLock <- struct{}{}
		defer func() { <-s.writerLock }()
		if s.facade != nil {
			s.facade.Close() // closes nothing: the connection was only lent
		}
		if s.writer != nil {
			s.writer.close()
			problems = append(problems, s.writer.dc.Close())
		}
	}
	s.locksMu.Lock()
	defer s.locksMu.Unlock()
	for id, l := range s.locks {
		problems = append(problems, l.release(false))
		delete(s.locks, id)
	}
	return errors.Join(problems...)
}

func (s *engine) isClosed() bool {
	select {
	case <-s.closed:
		return true
	default:
		return false
	}
}

// read runs f with a connection that only reads. In memory that is the writer's.
func (s *engine) read(ctx context.Context, doing string, f func(session) error) error {
	return s.readOn(ctx, s.readers, doing, func(c *conn) error { return f(c) })
}

// readOn is read with a connection of the given pool.
func (s *engine) readOn(ctx context.Context, readers chan *conn, doing string, f func(*conn) error) error {
	if s.path == "" {
		return translate(doing, s.withWriter(ctx, f))
	}
	if s.isClosed() {
		return fmt.Errorf("%s: %w", doing, errClosed)
	}
	select {
	case <-s.closed:
		return fmt.Errorf("%s: %w", doing, errClosed)
	case c := <-readers:
		var err error
		if c == nil && readers == s.rowReaders {
			c = exchangeForOpen(readers)
		}
		if c == nil {
			var app settings
			if readers == s.rowReaders {
				app = s.settings
			}
			if c, err = s.connectWith(ctx, app, true); err != nil {
				readers <- nil
				return translate(doing, err)
			}
		}
		s.reads.begin(c)
		defer func() {
			s.reads.end(c)
			readers <- c
		}()
		return translate(doing, f(c))
	case <-ctx.Done():
		return fmt.Errorf("%s: wait for a reader: %w", doing, ctx.Err())
	}
}

// exchangeForOpen returns an idle reader that is open already, or nil. The caller has taken a nil from the pool. So a pool opens only as many
// connections as are used at once, each of which has its own cache.
func exchangeForOpen(readers chan *conn) *conn {
	for range len(readers) {
		select {
		case c := <-readers:
			readers <- nil
			if c != nil {
				return c
			}
		default:
			return nil
		}
	}
	return nil
}

// Dialect returns "sqlite".
func (s *engine) Dialect() string { return "sqlite" }

// now returns the database's time. SQLite runs in this process, so it is the host's.
func (s *engine) now() int64 { return time.Now().UnixMicro() + s.offset.Load() }

// Now returns the database's time.
func (s *engine) Now(context.Context) (time.Time, error) { return fromMicros(s.now()), nil }

// Offset moves the clock as this store sees it. It is for tests only.
func (s *engine) Offset(d time.Duration) { s.offset.Store(int64(d / time.Microsecond)) }

// Stats counts what went to the database since it was opened; BEGIN and COMMIT are statements too.
func (s *engine) Stats() store.Stats {
	return store.Stats{Statements: s.statements.Load(), Commits: s.commits.Load()}
}

// Changes returns a number that grows after another connection than the writer committed. SQLite's own number for that can only
// be compared with others of the same connection.
func (s *engine) Changes(ctx context.Context) (n int64, err error) {
	err = s.withWriter(ctx, func(c *conn) error {
		r, _, err := c.first(dataVersion)
		if err != nil {
			return err
		}
		if v := r.int(0); c != s.changesOn || v != s.dataVersion {
			s.changesOn, s.dataVersion = c, v
			s.changes++
		}
		n = s.changes
		return nil
	})
	return n, translate("read the data version", err)
}

var _ driver.Connector = lent{}
