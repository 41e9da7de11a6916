package upgrade

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

var (
	full  = os.Getenv("LOCKSTEP_TEST_FULL") == "1"
	quiet = slog.New(slog.DiscardHandler)
)

// Each start gets one statement further than the one before, and is killed after it. Between the starts, the database is of
// format 1 and untouched, or has a version that both releases refuse, or is finished.
func TestU3_UpgradeThatIsKilledAtAnyStatementIsCompleted(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		w := findWork(t, format1, db)
		const attempts = "SELECT sum(attempts) FROM lockstep_messages"
		once := newDatabase(t, db.dialect)
		format1.load(t, once)
		check(t, openStore(t.Context(), once))

		// The migrations that only add come after the upgrade, and a release can run without them.
		ofFormat2 := func(db *database) string {
			return fmt.Sprint(slices.DeleteFunc(db.tables(t), func(name string) bool {
				return name == "lockstep_additive_schema_migrations" || name == "lockstep_writes" || name == "lockstep_key_changes"
			}))
		}
		untouched, kills, marked := db.tables(t), 0, 0
		for killer := newKiller(db); killer.startAndKill(t); kills++ {
			tables := db.tables(t) // before the version, because the server may still be executing the last statement
			switch version, _ := strconv.Atoi(db.texts(t, "SELECT max(version) FROM lockstep_schema_migrations")[0]); {
			case version > 4:
				marked++
			case fmt.Sprint(tables) != fmt.Sprint(untouched) && ofFormat2(db) != ofFormat2(once):
				t.Fatalf("after kill %d, a release would accept version %d with the tables %v", kills, version, tables)
			}
		}
		t.Logf("%d kills, %d of them during the upgrade", kills, marked)
		if marked < 5 {
			t.Errorf("only %d of %d kills have interrupted the upgrade", marked, kills)
		}
		checkSameSchema(t, db, once)
		equal(t, "attempts", db.texts(t, attempts), once.texts(t, attempts))
		w.open(t)
		w.complete(t, w.runHere)
	})
}

// MySQL commits each statement of an installation.
func TestD40_InstallationThatIsKilledAtAnyStatementIsCompleted(t *testing.T) {
	db, once := newDatabase(t, "mysql"), newDatabase(t, "mysql")
	check(t, openStore(t.Context(), once))
	kills := 0
	for killer := newKiller(db); killer.startAndKill(t); {
		kills++
	}
	if tables := len(once.tables(t)); kills < tables {
		t.Errorf("%d kills during the creation of %d tables", kills, tables)
	}
	checkSameSchema(t, db, once)
	check(t, openAndClose(t.Context(), db))
}

func openStore(ctx context.Context, db *database) error {
	store, err := app.OpenDatabase(ctx, db.dialect, db.dsn)
	if err != nil {
		return err
	}
	return store.Close()
}

// killer opens a database again and again. A server sees the death of a process as the end of its connections, so the killer cuts
// them. SQLite runs in the process, which gets SIGKILL.
type killer struct {
	db *database

	mu       sync.Mutex
	starts   int
	seen     map[string]bool // statements after which a start was killed
	stride   int             // every how many new statements kill
	previous string          // the last statement of this start that changes something
	conns    []net.Conn
	dead     bool
}

func newKiller(db *database) *killer {
	k := &killer{db: db, seen: map[string]bool{}, stride: 1}
	if db.dialect == "postgres" && !full {
		k.stride = 7 // each start repeats the whole transaction
	}
	return k
}

// startAndKill reports whether the start was killed. Otherwise it has opened the database.
func (k *killer) startAndKill(t *testing.T) bool {
	k.starts++
	if k.db.dialect == "sqlite" {
		out, err := childCommand(t, k.db, k.starts).CombinedOutput()
		if exit, ok := errors.AsType[*exec.ExitError](err); ok && !bytes.Contains(out, []byte("FAIL")) && !exit.Success() {
			return true
		} else if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return false
	}
	k.mu.Lock()
	k.dead, k.previous, k.conns = false, "", nil
	k.mu.Unlock()
	err := k.open(t)
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.dead {
		check(t, err)
	}
	return k.dead
}

func (k *killer) open(t *testing.T) (err error) {
	var store io.Closer
	if k.db.dialect == "postgres" {
		cfg, invalid := pgxpool.ParseConfig(k.db.dsn + " sslmode=disable")
		check(t, invalid)
		cfg.ConnConfig.DialFunc = k.dial
		pool, invalid := pgxpool.NewWithConfig(t.Context(), cfg)
		check(t, invalid)
		defer pool.Close()
		store, err = postgres.New(t.Context(), pool, postgres.Config{Logger: quiet})
	} else {
		cfg, invalid := mysqldriver.ParseDSN(k.db.dsn)
		check(t, invalid)
		cfg.DialFunc, cfg.Logger, cfg.InterpolateParams = k.dial, &mysqldriver.NopLogger{}, true
		connector, invalid := mysqldriver.NewConnector(cfg)
		check(t, invalid)
		pool := sql.OpenDB(connector)
		defer func() { _ = pool.Close() }() // its connections may be cut
		store, err = mysql.New(t.Context(), pool, mysql.Config{Logger: quiet})
	}
	if err != nil {
		return err
	}
	return store.Close()
}

var errDead = errors.New("the process is dead")

func (k *killer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.dead {
		return nil, errDead
	}
	c, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	k.conns = append(k.conns, c)
	return watchedConn{c, k}, nil
}

type watchedConn struct {
	net.Conn
	killer *killer
}

var (
	changing = regexp.MustCompile(`(?s)(ALTER|CREATE|DELETE|DROP|INSERT|LOCK TABLE|RENAME|UPDATE) .*|(?i:commit)\x00?$`)
	randomID = regexp.MustCompile(`[0-9a-f-]{36}`)
)

// Write sends a request, and cuts all connections if it is a change that no start has sent yet.
func (c watchedConn) Write(request []byte) (int, error) {
	n, err := c.Conn.Write(request)
	statement := string(randomID.ReplaceAll(changing.Find(request), nil))
	k := c.killer
	k.mu.Lock()
	defer k.mu.Unlock()
	if strings.HasPrefix(strings.ToUpper(statement), "COMMIT") {
		statement = "COMMIT after " + k.previous
	} else if statement != "" {
		k.previous = statement
	}
	if statement == "" || k.seen[statement] {
		return n, err
	}
	k.seen[statement] = true
	if len(k.seen)%k.stride == 0 {
		k.dead = true
		for _, conn := range k.conns {
			_ = conn.Close() // it may be closed already
		}
	}
	return n, err
}

// childCommand returns a process that opens a database, and kills itself at a line of its log. It prints that log and its peak
// memory.
func childCommand(t *testing.T, db *database, killAtLine int) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), os.Args[0], childArgument, db.dialect, db.dsn, strconv.Itoa(killAtLine))
	cmd.Env = append(os.Environ(), "GOGC=100") // a test compares its peak memory
	return cmd
}

const childArgument = "open-and-exit"

func TestMain(m *testing.M) {
	if len(os.Args) != 5 || os.Args[1] != childArgument {
		os.Exit(m.Run())
	}
	lines, _ := strconv.Atoi(os.Args[4])
	slog.SetDefault(slog.New(slog.NewTextHandler(&fatalLog{lines}, nil)))
	if err := openStore(context.Background(), &database{dialect: os.Args[2], dsn: os.Args[3]}); err != nil {
		fmt.Println("FAIL:", err)
		os.Exit(1)
	}
	status, _ := os.ReadFile("/proc/self/status") // only Linux has it
	fmt.Printf("%s\n", peakMemory.Find(status))
}

var peakMemory = regexp.MustCompile(`VmHWM:\s+(\d+) kB`)

// fatalLog prints lines, and kills the process when it has none left.
type fatalLog struct{ left int }

func (l *fatalLog) Write(line []byte) (int, error) {
	if l.left--; l.left == 0 {
		self, err := os.FindProcess(os.Getpid())
		if err == nil {
			err = self.Kill()
		}
		if err == nil {
			select {}
		}
		return 0, err
	}
	return os.Stdout.Write(line)
}
