package servertest

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

// PgBouncer starts a PgBouncer for a database, and returns its DSN. The proxy changes the server connection between transactions. The test is
// skipped if PgBouncer is not installed, unless LOCKSTEP_TEST_REQUIRE_PGBOUNCER is 1.
func PgBouncer(t *testing.T, dsn string) string {
	t.Helper()
	direct, err := pgx.ParseConfig(dsn)
	if err != nil {
		t.Fatal(err)
	}
	binary, err := exec.LookPath("pgbouncer")
	if err != nil {
		if binary = "/usr/sbin/pgbouncer"; !exists(binary) {
			if os.Getenv("LOCKSTEP_TEST_REQUIRE_PGBOUNCER") == "1" {
				t.Fatal(err)
			}
			t.Skip("no pgbouncer here")
		}
	}
	port := processtest.FreeAddress(t).Port
	config := filepath.Join(t.TempDir(), "pgbouncer.ini")
	text := fmt.Sprintf(`[databases]
%[1]s = host=%[2]s port=%[3]d dbname=%[1]s user=%[4]s %[6]s connect_query='SET synchronous_commit = off'
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %[5]d
unix_socket_dir =
auth_type = any
pool_mode = transaction
default_pool_size = 6
max_client_conn = 1000
server_round_robin = 1
ignore_startup_parameters = extra_float_digits,options
`, direct.Database, direct.Host, direct.Port, direct.User, port, password(direct.Password))
	if err := os.WriteFile(config, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	args := []string{config}
	if os.Getuid() == 0 { // PgBouncer refuses to run as root
		args = []string{"-u", "nobody", config}
	}
	var log bytes.Buffer
	cmd := exec.Command(binary, args...)
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		c, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", port))
		if err == nil {
			_ = c.Close()
			break
		}
		if time.Now().After(end) {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
			t.Fatalf("pgbouncer does not answer: %v\n%s", err, log.String())
		}
	}
	return fmt.Sprintf("host=127.0.0.1 port=%d user=%s dbname=%s sslmode=disable", port, direct.User, direct.Database)
}

func password(p string) string {
	if p == "" {
		return ""
	}
	return "password='" + p + "'"
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
