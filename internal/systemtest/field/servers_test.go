//go:build linux

package field

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

// patience bounds every wait for something that must happen.
const patience = 2 * time.Minute

// server is a database server of one test, which may stop, freeze and kill it.
type server struct {
	t       *testing.T
	folder  string
	port    int
	sql     *sql.DB // bypasses the store
	command []string
	process *exec.Cmd // nil while it does not run
}

func newServer(t *testing.T) *server {
	t.Helper()
	folder, err := os.MkdirTemp("", "lockstep-server") // t.TempDir is closed to other users
	if err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, folder: folder, port: processtest.FreeAddress(t).Port}
	t.Cleanup(func() {
		s.kill()
		if log, _ := os.ReadFile(s.file("log")); t.Failed() {
			t.Logf("end of the log of the server on port %d:\n%s", s.port, log[max(0, len(log)-2000):])
		}
		_ = os.RemoveAll(folder)
	})
	if account := serverAccount(); account != nil {
		if err := os.Chown(folder, int(account.Uid), int(account.Gid)); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// serverAccount returns the Unix user "nobody" for root, as which servers refuse to run, and nil for other users.
func serverAccount() *syscall.Credential {
	if os.Geteuid() != 0 {
		return nil
	}
	return &syscall.Credential{Uid: 65534, Gid: 65534}
}

// serverProgram returns the path of a program. If it is missing, the test is skipped, unless LOCKSTEP_TEST_REQUIRE_<database> is 1.
func serverProgram(t *testing.T, database, name string) string {
	t.Helper()
	if debian, _ := filepath.Glob("/usr/lib/postgresql/*/bin/" + name); len(debian) > 0 {
		return debian[len(debian)-1]
	}
	for _, candidate := range []string{name, "/usr/sbin/" + name} {
		if path, err := exec.LookPath(candidate); err == nil {
			return path
		}
	}
	if os.Getenv("LOCKSTEP_TEST_REQUIRE_"+database) == "1" {
		t.Fatalf("%s is not installed", name)
	}
	t.Skipf("%s is not installed", name)
	return ""
}

func (s *server) file(name string) string { return filepath.Join(s.folder, name) }

func (s *server) address() string { return fmt.Sprintf("127.0.0.1:%d", s.port) }

func (s *server) prepare(command ...string) *exec.Cmd {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir, cmd.Env = s.folder, append(os.Environ(), "HOME="+s.folder, "TMPDIR="+s.folder)
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: serverAccount(), Pdeathsig: syscall.SIGKILL}
	return cmd
}

func (s *server) run(command ...string) {
	s.t.Helper()
	if out, err := s.prepare(command...).CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", command[0], err, out)
	}
}

// start starts the server and waits until it answers.
func (s *server) start() {
	s.t.Helper()
	log := must(os.OpenFile(s.file("log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644))
	defer func() { _ = log.Close() }()
	cmd := s.prepare(s.command...)
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.process = cmd
	eventually(s.t, "the server answers", patience, func() bool { return s.sql.Ping() == nil })
}

// freeze stops all processes of the server and returns their ids. The kernel still accepts connections, and keeps those that are open.
func (s *server) freeze() []int {
	main := s.process.Process.Pid
	_ = syscall.Kill(main, syscall.SIGSTOP)
	eventually(s.t, "the server stops", patience, func() bool { // afterwards it starts no more children
		state, _ := processStatus(main)
		return state == "T" || state == "Z"
	})
	pids := []int{main}
	for _, entry := range must(os.ReadDir("/proc")) {
		if pid, err := strconv.Atoi(entry.Name()); err == nil {
			if _, parent := processStatus(pid); parent == main {
				_ = syscall.Kill(pid, syscall.SIGSTOP)
				pids = append(pids, pid)
			}
		}
	}
	return pids
}

// processStatus returns the state of a process and the id of its parent, or zeros if it does not exist.
func processStatus(pid int) (state string, parent int) {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	_, _ = fmt.Sscan(string(stat[strings.LastIndexByte(string(stat), ')')+1:]), &state, &parent)
	return state, parent
}

// kill ends the server as a power cut would, if it runs.
func (s *server) kill() {
	if s.process == nil {
		return
	}
	pids := s.freeze()
	for _, pid := range pids {
		_ = syscall.Kill(pid, syscall.SIGKILL)
	}
	_ = s.process.Wait()
	for _, pid := range pids {
		eventually(s.t, "the server's processes end", patience, func() bool {
			state, _ := processStatus(pid)
			return state == "" || state == "Z"
		})
	}
	s.process = nil
}

func (s *server) exec(text string) {
	s.t.Helper()
	if _, err := s.sql.ExecContext(context.Background(), text); err != nil {
		s.t.Fatalf("%s: %v", text, err)
	}
}

// await waits until a query selects true.
func (s *server) await(query string) {
	s.t.Helper()
	eventually(s.t, query, patience, func() (holds bool) { return s.sql.QueryRow(query).Scan(&holds) == nil && holds })
}

// postgresDSN returns a DSN that names all servers.
func postgresDSN(servers ...*server) string {
	var hosts []string
	for _, s := range servers {
		hosts = append(hosts, s.address())
	}
	return "postgres://postgres@" + strings.Join(hosts, ",") + "/postgres"
}

// startPostgresPair starts a primary whose commits wait for a standby.
func startPostgresPair(t *testing.T) (primary, standby *server) {
	t.Helper()
	program := func(name string) string { return serverProgram(t, "POSTGRES", name) }
	start := func(s *server) {
		s.command = []string{
			program("postgres"), "-D", s.file("data"), "-p", strconv.Itoa(s.port), "-k", s.folder, "-h", "127.0.0.1", "-F",
			"-c", "shared_buffers=16MB", "-c", "dynamic_shared_memory_type=mmap", "-c", "wal_retrieve_retry_interval=50ms",
		}
		s.sql = must(sql.Open("pgx", postgresDSN(s)))
		t.Cleanup(func() { _ = s.sql.Close() })
		s.start()
	}
	primary, standby = newServer(t), newServer(t)
	primary.run(program("initdb"), "-D", primary.file("data"), "-U", "postgres", "--auth=trust", "--no-sync", "--no-locale", "-E", "UTF8")
	start(primary)
	standby.run(program("pg_basebackup"), "-d", postgresDSN(primary), "-D", standby.file("data"), "-R", "--no-sync", "--checkpoint=fast")
	start(standby)
	primary.exec("ALTER SYSTEM SET synchronous_standby_names = '*'")
	primary.exec("SELECT pg_reload_conf()")
	primary.await("SELECT sync_state = 'sync' FROM pg_stat_replication")
	return primary, standby
}

// promote makes a standby of PostgreSQL the primary.
func (s *server) promote() {
	s.t.Helper()
	s.exec("SELECT pg_promote(true, 120)")
}

// mariaDSN returns the DSN of the database at an address.
func mariaDSN(address string) string { return "root@tcp(" + address + ")/lockstep_field" }

// startMariaPair starts a primary whose commits wait for a semi-synchronous replica without a time limit. The wait comes after the commit
// has become visible, which is MariaDB's default.
func startMariaPair(t *testing.T) (primary, replica *server) {
	t.Helper()
	primary, replica = newServer(t), newServer(t)
	for n, s := range []*server{primary, replica} {
		data := "--datadir=" + s.file("data")
		s.run(serverProgram(t, "MYSQL", "mariadb-install-db"), "--no-defaults", data, "--innodb-log-file-size=8M", "--skip-test-db",
			"--auth-root-authentication-method=normal")
		s.command = []string{
			serverProgram(t, "MYSQL", "mariadbd"), "--no-defaults", data, "--innodb-log-file-size=8M", "--socket=" + s.file("socket"),
			"--bind-address=127.0.0.1", fmt.Sprint("--port=", s.port), fmt.Sprint("--server-id=", n+1), "--log-bin=binlog", "--relay-log=relay",
			"--binlog-format=ROW", "--rpl-semi-sync-slave-enabled", "--rpl-semi-sync-master-timeout=3600000",
		}
		s.sql = must(sql.Open("mysql", "root@tcp("+s.address()+")/"))
		s.start()
		s.exec("SET STATEMENT sql_log_bin = 0 FOR CREATE DATABASE lockstep_field")
		_ = s.sql.Close()
		s.sql = must(sql.Open("mysql", mariaDSN(s.address())))
		t.Cleanup(func() { _ = s.sql.Close() })
	}
	primary.exec("SET GLOBAL rpl_semi_sync_master_enabled = 1")
	replica.exec(fmt.Sprintf("CHANGE MASTER TO master_host = '127.0.0.1', master_port = %d, master_user = 'root'", primary.port))
	replica.exec("START SLAVE")
	primary.await("SELECT variable_value = 1 FROM information_schema.global_status WHERE variable_name = 'rpl_semi_sync_master_clients'")
	return primary, replica
}

// movingAddress forwards each new connection to one server. Open connections stay where they are.
type movingAddress struct {
	net.Listener
	to atomic.Pointer[server]
}

func newMovingAddress(t *testing.T, to *server) *movingAddress {
	a := &movingAddress{Listener: must(net.Listen("tcp", "127.0.0.1:0"))}
	a.to.Store(to)
	t.Cleanup(func() { _ = a.Close() })
	go func() {
		for {
			in, err := a.Accept()
			if err != nil {
				return
			}
			go a.forward(in)
		}
	}()
	return a
}

func (a *movingAddress) forward(in net.Conn) {
	defer func() { _ = in.Close() }()
	out, err := net.Dial("tcp", a.to.Load().address())
	if err != nil {
		return
	}
	go func() {
		defer func() { _ = out.Close() }()
		_, _ = io.Copy(out, in)
	}()
	_, _ = io.Copy(in, out)
}
