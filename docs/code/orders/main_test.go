package main

import (
	"cmp"
	"net/url"
	"os"
	"testing"

	"github.com/jackc/pgx/v5"
	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(processtest.Main(main, m.Run)) }

func TestPageFollowsUpdatesOfAnotherProgramAlsoAcrossACrash(t *testing.T) {
	database := must(url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")))
	database.Path = storetest.Empty(t, "pgx", database.String(), "orders")
	t.Setenv("DATABASE_URL", database.String())
	psql := must(pgx.Connect(t.Context(), database.String()))
	defer psql.Close(t.Context())
	must(psql.Exec(t.Context(), readFile("schema.sql")))
	server := processtest.NewServer(t)
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	page := webtest.At(t, "http://"+server.Addr).Visitor().Get("/?status=open")
	const firstCustomer = "td:nth-child(2)"
	page.WaitText(firstCustomer, "Grace")

	must(psql.Exec(t.Context(), "UPDATE orders SET status = 'paid' WHERE id = 2"))
	page.WaitText(firstCustomer, "Ada")

	server.Kill()
	must(psql.Exec(t.Context(), "UPDATE customers SET name = 'Ada Lovelace' WHERE id = 1"))
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	page.WaitText(firstCustomer, "Ada Lovelace")

	page.Form("#order-3 form").Press("Mark as paid")
	page.WaitNone("tbody tr")
}

func readFile(name string) string { return string(must(os.ReadFile(name))) }
