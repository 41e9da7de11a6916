//go:build linux

package field

import (
	"database/sql"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var remarkForm = views.DefineForm[string]("save_remark")

// The store of the command waits as long as the test does, so the test only passes if none of its writes waits for the standby.
func TestO18_ProblemsNamesAFormWhoseCommitsWaitForAStandby(t *testing.T) {
	t.Parallel() // it mostly waits
	primary, standby := startPostgresPair(t)
	log := slog.New(slog.DiscardHandler)
	cfg := runtime.Config{Policy: actors.InsecureAllowAll(), Logger: log}
	db := must(postgres.Open(t.Context(), postgresDSN(primary), postgres.Config{Limit: 3 * time.Second, Logger: log}))
	t.Cleanup(func() { _ = db.Close() })
	live := must(web.New(startOn(t, db, cfg).Runtime, web.Config{Build: "test", Logger: log}))
	save := web.Write(live, remarkForm, func(*http.Request, *sql.Tx, string) (int, error) { return 1, nil }, web.Answer{Stay: true})
	submit := func() int {
		r, w := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(`"late"`)), httptest.NewRecorder()
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Idempotency-Key", time.Now().Format(time.RFC3339Nano))
		save(w, r)
		return w.Code
	}
	problems := func() string {
		db := must(postgres.Open(t.Context(), postgresDSN(primary), postgres.Config{Limit: patience, Logger: log}))
		defer func() { _ = db.Close() }()
		rt := must(runtime.Open(t.Context(), db, cfg))
		defer func() { _ = rt.Close() }()
		var out strings.Builder
		admin.Command(t.Context(), rt, []string{"problems"}, &out, &out)
		return out.String()
	}
	eventually(t, "a submit is accepted", patience, func() bool { return submit() == http.StatusOK })

	standby.kill()
	eventually(t, "the form is a problem", patience, func() bool {
		submit()
		out := problems()
		t.Log(out)
		return strings.Contains(out, "Form save_remark") && strings.Contains(out, "status 503") && strings.Contains(out, "Last error")
	})
}
