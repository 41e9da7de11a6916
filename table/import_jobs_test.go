package table_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// nextStep returns the input of the job that the import of a page waits for.
func (s site) nextStep(page *webtest.Page) csvimport.Step {
	var imp csvimport.Import
	must(s.t, json.Unmarshal([]byte(s.text(`SELECT document FROM csv_imports WHERE id = $1`, path.Base(page.URL()))), &imp))
	return csvimport.Step{ImportID: imp.ID, Number: imp.JobStep}
}

// runImport performs the jobs of an import on an idle site, until it waits or has ended.
func (s site) runImport(page *webtest.Page) {
	s.t.Helper()
	for csvimport.State(s.stateOf(page)).IsRunning() {
		must(s.t, s.perform("import_rows", s.nextStep(page), 1))
	}
}

// finishImport is runImport that returns the next page, without JavaScript.
func (s site) finishImport(user *webtest.Visitor, page *webtest.Page) *webtest.Page {
	s.t.Helper()
	s.runImport(page)
	return user.Load(page.URL())
}

func (s site) stateOf(page *webtest.Page) string {
	return s.text(`SELECT max(state) FROM csv_imports WHERE id = $1`, path.Base(page.URL()))
}

// confirmedCSV returns the page of an import on an idle site, whose next job would store its first rows.
func (s site) confirmedCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	page := s.finishImport(user, attachCSV(user.Load(list+"/import"), content))
	page.Form("#import form").Press("#import-confirm")
	return page
}

func TestRepeatedJobsAndARestartStoreEachRowOnce(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		t.Run("first process", func(t *testing.T) {
			s := shop.serve(t, idle)
			step := s.nextStep(s.confirmedCSV(s.ada, acme+"/categories", numberedCSV("Name", "Name NN", 1500)))
			var jobs sync.WaitGroup
			failures := make([]error, 3)
			for i := range failures {
				jobs.Go(func() { failures[i] = s.perform("import_rows", step, 1) })
			}
			jobs.Wait()
			must(t, errors.Join(append(failures, s.perform("import_rows", step, 1))...))
		})
		s := defineShop(shop.database, nil).serve(t) // with an empty file store
		s.waitForCount("csv_imports WHERE state = 'done'", 1)
		want(t, "rows", s.count("categories"), 1500)
		want(t, "names", s.count("(SELECT DISTINCT name FROM categories) AS names"), 1500)
	})
}

func TestImportEndsWithTheRightOfItsUser(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		his, hers := checkCSV(s.ben, acme+"/contacts", "Email\na@example.com"), checkCSV(s.ada, acme+"/contacts", "Email\nnone")
		s.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		his.Wait("main [data-ls-status=denied]")
		want(t, "his confirmation is refused", s.isRefused(s.ben, his.URL(), `{"choice": "import"}`), true)
		s.sweep()
		s.waitForCount("csv_imports", 1)
		wantPart(t, "log", logged.String(), "an import is deleted, because the list's rule refuses its user import="+path.Base(his.URL()))

		hers.Form("#import form").Press("#import-cancel")
		hers.Wait("#import[data-state=cancelled]")
		s.waitForCount("csv_import_pieces", 0)
		want(t, "her problems", s.count("csv_import_problems"), 1)
		s.exec(`UPDATE csv_imports SET expires = 1`)
		s.sweep()
		s.waitForCount("csv_imports", 0)
		want(t, "problems and contacts", s.count("csv_import_problems")+s.count("contacts"), 0)
	})
}

func TestStoppedImportGivesItsReasonOnThePageAndInTheLog(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		wantReason := func(page *webtest.Page, onPage, inLog string) {
			t.Helper()
			wantPart(t, "page", s.ben.Load(page.URL()).Text("#import"), onPage)
			line := "an import has stopped, because " + inLog + " import=" + path.Base(page.URL()) + " list=categories user=ben"
			want(t, line, strings.Count(logged.String(), line), 1)
		}
		failing := s.confirmedCSV(s.ben, acme+"/categories", "Name\nMill")
		must(t, s.perform("import_rows", s.nextStep(failing), 13))
		wantReason(failing, "The server has failed repeatedly.", "a batch has failed too often")

		refused := s.confirmedCSV(s.ben, acme+"/categories", "Name\nFarm")
		s.exec(`DELETE FROM members`)
		s.runImport(refused)
		s.exec(`INSERT INTO members VALUES ('acme', 'ben')`)
		wantReason(refused, "You had no right to this list while the import ran.", "the list's rule refuses its user")
		want(t, "rows", s.count("categories"), 0)
	}, idle)
}

func TestImportTellsARefusalOfItsRuleFromAFailure(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		var ofRule, ofAsUser error
		s := shop.serve(t, idle, func(p *program) {
			p.may = func(context.Context, teamID) error { return ofRule }
			p.asUser = func(ctx context.Context, _ string) (context.Context, error) { return ctx, ofAsUser }
		})
		for answer, state := range map[error]string{
			actors.Reject("plan", "Your plan has no import."):        "stopped",
			web.Fail(http.StatusForbidden, "owner", "Ask an owner."): "stopped",
			actors.ErrNotFound:     "stopped",
			actors.ErrUnauthorized: "stopped",
			actors.ErrUndecided:    "storing",
			web.Fail(http.StatusServiceUnavailable, "down", "Not now"): "storing",
		} {
			for _, source := range []*error{&ofRule, &ofAsUser} {
				s.exec(`DELETE FROM csv_imports`)
				page := s.confirmedCSV(s.ada, acme+"/categories", "Name\nTea")
				*source = answer
				err := s.perform("import_rows", s.nextStep(page), 1)
				*source = nil
				want(t, fmt.Sprint(answer, ": state"), s.stateOf(page), state)
				want(t, fmt.Sprint(answer, ": the job is tried again"), err != nil, state == "storing")
			}
		}
	})
}

// writers is a slog.Handler that notes the user in the context of each statement that inserts a category.
type writers struct {
	slog.Handler
	users *[]string
}

func (writers) Enabled(context.Context, slog.Level) bool { return true }

func (w writers) Handle(ctx context.Context, r slog.Record) error {
	for attribute := range r.Attrs {
		if strings.HasPrefix(attribute.Value.String(), `INSERT INTO "categories"`) {
			*w.users = append(*w.users, userOf(ctx))
		}
	}
	return nil
}

// This test is not parallel, because it replaces the logger of the process.
func TestImportStoresItsRowsInTheContextOfAsUser(t *testing.T) {
	var users []string
	previous := slog.Default()
	slog.SetDefault(slog.New(writers{slog.DiscardHandler, &users}))
	defer func() {
		slog.SetDefault(previous)
		captureLog()
	}()
	for name, open := range map[string]func(*testing.T) database{"SQLite": openSQLite, "PostgreSQL": openPostgres} {
		t.Run(name, func(t *testing.T) {
			s := createShop(open(t)).serve(t, idle)
			users = nil
			s.runImport(s.confirmedCSV(s.ben, acme+"/categories", "Name\nTea\nJam"))
			want(t, "users of the statements", fmt.Sprint(users), "[ben]")
		})
	}
}
