package table_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/table"
)

// probes has a func() error for each text of a probe. A test stores the name of its database in the rows at which it acts.
var probes sync.Map

// probe is a field that lets a test act while its row is read.
type probe struct{ Text string }

func (p *probe) Scan(stored any) error {
	p.Text = fmt.Sprint(stored)
	if act, ok := probes.Load(p.Text); ok {
		return act.(func() error)()
	}
	return nil
}

func (p probe) String() string { return p.Text }

type probedItem struct {
	ID    string `json:"id" db:"id" form:"server"`
	Name  string `json:"name" db:"name" fieldtag:"title,sort,export"`
	Notes probe  `json:"notes" db:"notes" fieldtag:"read,export" form:"server"`
}

// exporter serves the export of acme's items to any user.
type exporter struct {
	site
	handler http.Handler
	arrived chan struct{} // gets an element for each request
}

// withExporter gives acme 2,000 items, whose export has 2 MB. Reading the item "Item 1500" calls the function of exporter.onProbe.
func withExporter(t *testing.T, test func(*testing.T, exporter)) {
	withShop(t, func(t *testing.T, s shop) {
		s.insertNumbered(2000, `
			INSERT INTO items (id, team_id, created, name, price, stock, status, notes)
			SELECT 'r' || n, 'acme', n, 'Item ' || n, 0, 0, 'draft', '`+strings.Repeat("note ", 200)+`' FROM numbers`)
		s.exec(`UPDATE items SET notes = $1 WHERE id = 'r1500'`, s.name)
		items := table.New[probedItem](s.perTeam, table.Def{Name: "items", Alias: "i"})
		list := table.NewList("probed_items", items, items.List)
		e := exporter{arrived: make(chan struct{}, 100)}
		e.site = s.serve(t, idle, func(p *program) {
			p.rules = append(p.rules, list.Readers(func(context.Context, teamID) error { return nil }))
		})
		e.handler = list.Export(e.live, e.engine, func(r *http.Request) table.ListState[teamID] {
			e.arrived <- struct{}{}
			return items.StateOf(r)
		})
		test(t, e)
	})
}

func (e exporter) onProbe(act func() error) { probes.Store(e.name, act) }

func (e exporter) export(ctx context.Context, user string, w http.ResponseWriter) {
	e.handler.ServeHTTP(w, requestOf("acme", "sort=name").WithContext(context.WithValue(ctx, userKey{}, user)))
}

func (e exporter) wantWholeFile(user string) {
	answer := httptest.NewRecorder()
	e.export(e.t.Context(), user, answer)
	want(e.t, "rows of "+user, strings.Count(answer.Body.String(), "\r\nItem "), 2000)
	want(e.t, "length", answer.Header().Get("Content-Length"), fmt.Sprint(answer.Body.Len()))
}

// whileExporting calls a function while the exports of some users cannot get past the probe. They must be whole afterwards.
func (e exporter) whileExporting(users []string, meanwhile func(context.Context)) {
	reached, released := make(chan struct{}, len(users)), make(chan struct{})
	e.onProbe(func() error {
		reached <- struct{}{}
		<-released
		return nil
	})
	var exports sync.WaitGroup
	defer exports.Wait()
	defer close(released)
	for _, user := range users {
		exports.Go(func() { e.wantWholeFile(user) })
		<-e.arrived
	}
	<-reached
	time.Sleep(200 * time.Millisecond) // the others would take their connections in this time
	ctx, cancel := context.WithTimeout(e.t.Context(), 2*time.Minute)
	defer cancel()
	meanwhile(ctx)
}

func TestExportsLeaveConnectionsToOtherRequests(t *testing.T) {
	withExporter(t, func(t *testing.T, e exporter) {
		var users []string
		for n := range e.pool.Stats().MaxOpenConnections {
			users = append(users, fmt.Sprint("user", n))
		}
		e.whileExporting(users, func(ctx context.Context) { must(t, e.pool.PingContext(ctx)) })
	})
}

func TestExportsOfOneUserDoNotDelayThatOfAnother(t *testing.T) {
	withExporter(t, func(t *testing.T, e exporter) {
		e.whileExporting(strings.Fields(strings.Repeat("ada ", 8)), func(ctx context.Context) {
			probes.Delete(e.name)
			answer := httptest.NewRecorder()
			e.export(ctx, "ben", answer)
			want(t, "status", answer.Code, http.StatusOK)
		})
	})
}

func TestExportHasEachRowOnceAlthoughRowsChange(t *testing.T) {
	withExporter(t, func(t *testing.T, e exporter) {
		e.whileExporting([]string{"ada"}, func(context.Context) {
			e.exec(`UPDATE items SET name = 'Z' WHERE id = 'r1'; UPDATE items SET name = 'A' WHERE id = 'r999'; DELETE FROM items WHERE id = 'r998'`)
		})
	})
}

// stalledDownload is a browser that reads nothing until a pipe is closed.
type stalledDownload struct {
	http.ResponseWriter
	pipe io.Writer
}

func (d stalledDownload) Write(content []byte) (int, error) { return d.pipe.Write(content) }

func TestStalledDownloadKeepsNoConnectionAndNoTurn(t *testing.T) {
	withExporter(t, func(t *testing.T, e exporter) {
		browser, pipe := io.Pipe()
		var download sync.WaitGroup
		download.Go(func() { e.export(t.Context(), "ada", stalledDownload{httptest.NewRecorder(), pipe}) })
		_, err := browser.Read(make([]byte, 1))
		must(t, err)
		want(t, "connections", e.pool.Stats().InUse, 0)
		e.wantWholeFile("ada")
		must(t, browser.Close())
		download.Wait()
	})
}

func TestExportThatFailsMidwaySendsNoFile(t *testing.T) {
	withExporter(t, func(t *testing.T, e exporter) {
		e.onProbe(func() error { return errors.New("the connection is lost") })
		answer := httptest.NewRecorder()
		e.export(t.Context(), "ada", answer)
		want(t, "status", answer.Code, http.StatusInternalServerError)
		want(t, "name", answer.Header().Get("Content-Disposition"), "")
		want(t, "rows", strings.Count(answer.Body.String(), "Item "), 0)
		probes.Delete(e.name)
		e.wantWholeFile("ada")
	})
}
