package mysql_test

import (
	"errors"
	"net"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

func TestOpenUsesTheDatabaseThatWasMeant(t *testing.T) {
	needServer(t)
	c := here.utf8
	if c.Net != "tcp" {
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_MYSQL") == "1" {
			t.Fatalf("a URL needs a server on TCP, and LOCKSTEP_TEST_MYSQL uses %q", c.Net)
		}
		t.Skip("a URL needs a server on TCP")
	}
	cfg := mysql.Config{Prefix: prefix()}
	clean(t, c, cfg.Prefix)
	dsn, place := c.FormatDSN(), c.Addr+"/"+c.DBName
	rest := "://" + url.UserPassword(c.User, c.Passwd).String() + "@" + place
	for i, address := range []string{
		dsn, " " + dsn + "\r\n", `"` + dsn + `"`, "mysql://" + dsn, "mysql" + rest, "MariaDB" + rest + "?parseTime=true&charset=utf8mb4",
		"mysql+pymysql" + rest, "jdbc:mysql://" + place + "?" + url.Values{"user": {c.User}, "password": {c.Passwd}}.Encode(),
	} {
		e := message("a")
		mustFlush(t, open(t, address, cfg), &store.Flush{Enqueues: []*store.Enqueue{e}})
		if e.Message.Sequence != int64(i+1) {
			t.Errorf("address %d: sequence %d", i, e.Message.Sequence)
		}
	}
}

func TestOpenRefusesOtherAddressesWithoutQuotingThem(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	for _, address := range []string{
		"shop:hunter2(HOST)/shop", "shop:hunter2@HOST/shop", "shop:hunter2@tcp(HOST)/shop?strict=true", "shop:a@tcp(HOST)/hunter2@tcp(HOST)",
		"postgres://shop:hunter2@HOST/shop", "postgres://shop:hunter2@tcp(HOST)/shop", "URL=mysql://shop:hunter2@tcp(HOST)/shop",
		"mysql://shop:hunter2@HOST", "mysql://shop:hunter2@HOST/shop?ssl-mode=REQUIRED", "mysql://HOST/hunter2@HOST/shop",
		"mysql://shop:%hunter2@HOST/shop", "Server=HOST;Pwd=hunter2", "shop.db", "",
	} {
		s, err := mysql.Open(t.Context(), strings.ReplaceAll(address, "HOST", l.Addr().String()))
		if err == nil {
			_ = s.Close()
		}
		if _, ok := errors.AsType[*store.InvalidDSN](err); !ok || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: %v", address, err)
		}
	}
}
