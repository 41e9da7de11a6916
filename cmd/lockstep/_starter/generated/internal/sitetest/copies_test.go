package sitetest

import (
	"crypto/rand"
	"database/sql"
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/sqldb"
)

func openSQL(t *testing.T, address string) *sql.DB {
	driver := "sqlite"
	if sqldb.IsPostgres(address) {
		driver = "pgx"
	}
	db, err := sql.Open(driver, address)
	Must(t, err)
	t.Cleanup(func() { Must(t, db.Close()) })
	return db
}

func TestAddressOfACopyKeepsItsServer(t *testing.T) {
	for address, host := range map[string]string{
		"postgres://localhost/myapp":                         "localhost",
		"postgres://localhost":                               "localhost",
		"postgres://localhost/?dbname=myapp":                 "localhost",
		"postgres:///myapp?host=/var/run/postgresql":         "/var/run/postgresql",
		"postgresql://ada@/myapp?host=/var/run/postgresql":   "/var/run/postgresql",
		"postgres://ada:a%2Fb@localhost:5433/my%20app?a=b,c": "localhost",
	} {
		config, err := pgconn.ParseConfig(addressOfDatabase(t, address, "the_copy"))
		Must(t, err)
		Want(t, address, config.Host+" "+config.Database, host+" the_copy")
	}
}

func TestOnlyAnOrdinaryDatabaseIsReplacedByCopiesOnlyOnPostgreSQL(t *testing.T) {
	t.Parallel()
	address := os.Getenv("TEST_DATABASE_URL")
	server := openSQL(t, address)
	for _, c := range []struct {
		name, options, change string
		isOrdinary            bool
	}{
		{"new", "", "SELECT 1", true},
		{"locale", "TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'sv' ENCODING 'UTF8'", "SELECT 1", false},
		{"extension", "", "CREATE EXTENSION citext", false},
		{"setting", "", "ALTER DATABASE NAME SET timezone = 'Asia/Tokyo'", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			name := "lockstep_named_" + strings.ToLower(rand.Text())
			_, err := server.Exec(`CREATE DATABASE ` + name + ` ` + c.options)
			Must(t, err)
			t.Cleanup(func() {
				_, err := server.Exec(`DROP DATABASE ` + name + ` WITH (FORCE)`)
				Must(t, err)
			})
			named := addressOfDatabase(t, address, name)
			_, err = openSQL(t, named).Exec(strings.Replace(c.change, "NAME", name, 1))
			Must(t, err)
			Want(t, "is like a new one", checkIsLikeANewDatabase(openSQL(t, named)) == nil, c.isOrdinary)
			Want(t, "leads to itself", checkLeadsTo(named, name) == nil, true)
			Want(t, "another address leads there", checkLeadsTo(address, name) == nil, false)
		})
	}
}
