package upgrade

import (
	"net"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
)

func TestU8_CommandsOfTheGuideRollAnUpgradeBack(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		backup, restore := commandsOfTheGuide(t, db)
		db.sql.SetMaxIdleConns(0) // the restore drops the database
		format1.load(t, db)
		folder, administrator := t.TempDir(), db.dsn
		if db.dialect == "mysql" {
			db.openAs(t, "ALL")
		}

		before := db.contents(t)
		db.runCommand(t, folder, db.dsn, backup)
		db.upgradeAndUse(t)
		db.runCommand(t, folder, administrator, restore)
		for _, line := range difference(before, db.contents(t)) {
			t.Fatalf("the restored database differs: %s", line)
		}

		// Only the current format has routines.
		check(t, openStore(t.Context(), db))
		db.runCommand(t, folder, db.dsn, backup)
		db.runCommand(t, folder, administrator, restore)
		checkLikeFirstUpgrade(t, db)
	})
}

// commandsOfTheGuide returns those for the database's server. It skips the test if the installed tool is not for that server.
func commandsOfTheGuide(t *testing.T, db *database) (backup, restore string) {
	product := map[string]string{"sqlite": "SQLite", "postgres": "PostgreSQL", "mysql": "MySQL"}[db.dialect]
	var server string
	if db.dialect != "sqlite" {
		server = db.texts(t, "SELECT version()")[0]
	}
	if strings.Contains(server, "MariaDB") {
		product = "MariaDB"
	}
	guide, err := os.ReadFile("../../docs/guide/backups.md")
	check(t, err)
	rows := regexp.MustCompile("(?m)^\\| "+product+" \\| `([^`]+backup\\.[^`]+)`").FindAllStringSubmatch(string(guide), -1)
	if len(rows) != 2 {
		t.Fatalf("the guide has %d commands for %s, want a backup and a restore", len(rows), product)
	}
	backup, restore = rows[0][1], rows[1][1]

	out, err := exec.CommandContext(t.Context(), strings.Fields(backup)[0], "--version").Output()
	tool, major := string(out), regexp.MustCompile(`\d+`).FindString
	if err != nil || product == "MySQL" && strings.Contains(tool, "MariaDB") || product == "PostgreSQL" && major(tool) != major(server) {
		end := t.Skipf
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_BACKUPS") == "1" {
			end = t.Fatalf
		}
		end("%q needs the tools of %s %s: found %q, %v", backup, product, server, tool, err)
	}
	return backup, restore
}

// runCommand runs a command of the guide in a folder, on this database and with the account of a DSN.
func (db *database) runCommand(t *testing.T, folder, dsn, command string) {
	t.Helper()
	var env []string
	switch db.dialect {
	case "sqlite":
		command = strings.ReplaceAll(command, "shop.db", `"$DATABASE"`)
		env = []string{"DATABASE=" + dsn}
	case "postgres":
		cfg, err := pgx.ParseConfig(dsn)
		check(t, err)
		command = strings.ReplaceAll(command, "shop", cfg.Database)
		env = []string{"PGHOST=" + cfg.Host, "PGPORT=" + strconv.Itoa(int(cfg.Port)), "PGUSER=" + cfg.User, "PGPASSWORD=" + cfg.Password}
	case "mysql":
		cfg, err := mysql.ParseDSN(dsn)
		check(t, err)
		options := "--socket=" + cfg.Addr
		if host, port, err := net.SplitHostPort(cfg.Addr); err == nil {
			options = "--protocol=tcp --host=" + host + " --port=" + port
		}
		command = mysqlTool.ReplaceAllString(strings.ReplaceAll(command, "shop", cfg.DBName), "${0}--no-defaults "+options+" --user="+cfg.User+" ")
		env = []string{"MYSQL_PWD=" + cfg.Passwd}
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Env = folder, append(os.Environ(), env...)
	if out, err := cmd.CombinedOutput(); err != nil || strings.Contains(string(out), "Error") {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
}

var mysqlTool = regexp.MustCompile(`\b(mysql|mysqldump|mariadb|mariadb-dump) `)
