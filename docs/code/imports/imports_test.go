package imports

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	startForm  = `form[action="/import/start"]`
	cancelForm = `form[action="/import/cancel"]`
)

// heldContacts has three rows. Each Save waits for its result.
type heldContacts chan error

func (heldContacts) Read(context.Context, string) ([]string, error) {
	return []string{"ada", "ben", "cleo"}, nil
}

func (results heldContacts) Save(ctx context.Context, _ string) error {
	select {
	case err := <-results:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// started returns a page on which an import has saved its first row.
func started(t *testing.T) (*webtest.Page, heldContacts) {
	results := make(heldContacts)
	live, err := web.New(runtimetest.OpenConfig(t, runtime.Config{
		Types: []actors.AnyType{Imports}, Effects: []actors.Executor{copyRowsWith(results)}, Policy: actors.InsecureAllowAll(),
	}), web.Config{})
	if err != nil {
		t.Fatal(err)
	}
	page := webtest.Serve(t, live, routes(live)).Visitor().Get("/import")
	page.Submit(startForm, nil)
	results <- nil
	page.Wait(`progress[value="1"][max="3"]`)
	return page, results
}

func TestBarSurvivesAReloadAndAFailedAttempt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		page, results := started(t)
		page.Reload()
		page.WaitText("progress + span", "1 of 3 rows")
		results <- errors.New("the database is restarting")
		page.WaitNone("progress")
		for range 3 {
			results <- nil
		}
		page.WaitText("div > [role=status]", "The import is complete.")
		page.WaitText("progress + span", "3 of 3 rows")
	})
}

func TestCancelEndsTheImport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		page, results := started(t)
		page.Submit(cancelForm, nil)
		time.Sleep(5 * time.Second)
		select {
		case results <- nil:
			t.Error("a row was saved after the import was cancelled")
		default:
		}
		page.WaitText("div > [role=status]", "The import was cancelled.")
		page.WaitText("progress + span", "1 of 3 rows")
	})
}
