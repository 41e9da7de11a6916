package admin_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestJobsCommandCountsJobsAndShowsTheirSchedules(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail := actors.Job[string]("send_mail")
		mail.Repeat(actors.Daily("03:00", time.UTC), "digest")
		rt := runtimetest.OpenConfig(t, runtime.Config{
			Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
			Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[string]) error { return actors.Permanent(errors.New("refused")) })},
		})
		for _, delay := range []time.Duration{0, time.Hour, time.Hour} {
			if err := mail.Enqueue(t.Context(), rt, "ada", actors.Available(actors.In(delay))); err != nil {
				t.Fatal(err)
			}
		}
		rt.Drain(t)
		var out strings.Builder
		code := admin.Command(t.Context(), rt.Runtime, []string{"jobs"}, &out, &out)
		const want = "send_mail send_mail 2 0 0 0 1 2000-01-01 03:00:00 UTC 0 3 * * *"
		if code != 0 || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("exit code %d, want 0 and the row %q:\n%s", code, want, &out)
		}
	})
}
