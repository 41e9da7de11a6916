// Package backuptest runs the commands of docs/guide/backups.md on the database of a test, as an operator types them.
//
//	operator := backuptest.New(t, "postgres", dsn)
//	operator.Run(operator.Backup)
//
// The test is skipped if the tools of its server are not installed. It fails instead if LOCKSTEP_TEST_REQUIRE_BACKUPS is 1.
package backuptest

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// Operator has the guide's commands for one database, and a folder in which they run.
type Operator struct {
	Backup, Check, Restore string
	Undo                   string // goes back to the state that Restore has kept
	Folder                 string
	DSN                    string // has the account with which commands run

	t       testing.TB
	dialect string
}

// New returns the operator of a database. The dialect is "sqlite", "postgres" or "mysql". The DSN of a server names an administrator.
func New(t testing.TB, dialect, dsn string) *Operator {
	t.Helper()
	o := &Operator{Folder: t.TempDir(), DSN: dsn, t: t, dialect: dialect}
	product, tool := o.findTools()
	guide := Page(t, "guide/backups.md")
	backup := regexp.MustCompile("(?m)^\\| " + product + " \\| `([^`]+)`").FindStringSubmatch(guide)
	if backup == nil {
		t.Fatalf("the guide has no backup for %s", product)
	}
	o.Backup, o.Check, o.Restore = backup[1], Command(t, guide, "Check a backup", tool), Command(t, guide, "Restore a backup", tool)
	o.Undo = "cd before-restore && " + o.Restore
	if dialect == "postgres" {
		o.Undo = Command(t, guide, "Undo a restore", "psql")
	}
	t.Cleanup(func() {
		o.DSN = dsn
		o.Forget()
	})
	return o
}

// Page returns the text of a page of the manual.
func Page(t testing.TB, name string) string {
	t.Helper()
	root, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/lockstep-go/lockstep").Output()
	if err != nil {
		t.Fatalf("find the manual: %v", err)
	}
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Command returns the first script in a section of a page that calls a tool.
func Command(t testing.TB, page, section, tool string) string {
	t.Helper()
	for _, block := range manualtest.Blocks(page) {
		if block.Section == section && block.Language == "sh" && strings.Contains(block.Code, tool+" ") {
			return block.Code
		}
	}
	t.Fatalf("the section %q has no command with %s", section, tool)
	return ""
}

// findTools returns the guide's name of the database, and the program that loads its backups.
func (o *Operator) findTools() (product, tool string) {
	var err error
	switch o.dialect {
	case "sqlite":
		product, tool = "SQLite", "sqlite3"
		_, err = exec.LookPath(tool)
	case "postgres":
		product, tool = "PostgreSQL", "pg_restore"
		_, err = o.Try(`server=$(psql -Atc "SHOW server_version_num" shop) && pg_restore --version | grep "PostgreSQL) $((server / 10000))"`)
	case "mysql":
		product, tool = "MariaDB", "mariadb"
		if _, err = o.Try(`mariadb -e "SELECT version()" | grep MariaDB`); err != nil {
			product, tool = "MySQL", "mysql"
			_, err = o.Try(`mysqldump --version | grep -v MariaDB && mysql -Ne "SELECT version()" | grep -v MariaDB`)
		}
	}
	if err != nil {
		end := o.t.Skipf
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_BACKUPS") == "1" {
			end = o.t.Fatalf
		}
		end("the tools of this %s server are not installed: %v", o.dialect, err)
	}
	return product, tool
}

// Forget deletes the state that Restore has kept, and what a failed Check has left.
func (o *Operator) Forget() {
	o.t.Helper()
	o.Run(map[string]string{
		"sqlite":   "rm -rf before-restore",
		"postgres": "dropdb --if-exists shop_before && dropdb --if-exists shop_check",
		"mysql":    `rm -rf before-restore && { mariadb -e "DROP DATABASE IF EXISTS shop_check" || mysql -e "DROP DATABASE IF EXISTS shop_check"; } 2>/dev/null`,
	}[o.dialect])
}

// Run is Try for a command that must succeed.
func (o *Operator) Run(command string) string {
	o.t.Helper()
	out, err := o.Try(command)
	if err != nil {
		o.t.Fatal(err)
	}
	return out
}

var mysqlTool = regexp.MustCompile(`\b(mysql|mysqldump|mariadb|mariadb-dump) `)

// Try runs a command in the folder, with the test's database in place of "shop", and returns its output.
func (o *Operator) Try(command string) (string, error) {
	var env []string
	switch o.dialect {
	case "sqlite":
		command = strings.NewReplacer("shop.db", `"$DATABASE"`, "data/app.db", `"$DATABASE"`).Replace(command)
		env = []string{"DATABASE=" + o.DSN}
	case "postgres":
		cfg, err := pgx.ParseConfig(o.DSN)
		if err != nil {
			return "", err
		}
		command = strings.ReplaceAll(command, "shop", cfg.Database)
		env = []string{"PGHOST=" + cfg.Host, "PGPORT=" + strconv.Itoa(int(cfg.Port)), "PGUSER=" + cfg.User, "PGPASSWORD=" + cfg.Password}
	case "mysql":
		cfg, err := mysql.ParseDSN(o.DSN)
		if err != nil {
			return "", err
		}
		options := "--socket=" + cfg.Addr
		if host, port, err := net.SplitHostPort(cfg.Addr); err == nil {
			options = "--protocol=tcp --host=" + host + " --port=" + port
		}
		command = mysqlTool.ReplaceAllString(strings.ReplaceAll(command, "shop", cfg.DBName), "${0}--no-defaults "+options+" --user="+cfg.User+" ")
		env = []string{"MYSQL_PWD=" + cfg.Passwd}
	}
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir, cmd.Env = o.Folder, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err == nil && strings.Contains(string(out), "Error") { // mysqldump succeeds after some errors
		err = errors.New("it printed an error")
	}
	if err != nil {
		return string(out), fmt.Errorf("%s: %w\n%s", command, err, out)
	}
	return string(out), nil
}
