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

func TestJ9_JobsCommandCountsListsRunsAndCancels(t *testing.T) {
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
		if err := mail.Enqueue(t.Context(), rt, "bob", actors.Replace("k"), actors.Available(actors.In(time.Hour))); err != nil {
			t.Fatal(err)
		}
		for _, step := range []struct {
			line string
			code int
			want string
		}{
			{"jobs", 0, "send_mail send_mail 3 0 0 0 1 2000-01-01 03:00:00 UTC 0 3 * * *"},
			{"jobs send_mail --state given_up --details", 0, `refused "ada"`},
			{"jobs send_mail --state repeats --details", 0, `UTC 0 3 * * * 2000-01-01 03:00:00 - - "digest"`},
			{"jobs send_mail --search bob --json", 0, `"attempt": 0 } ]`},
			{"jobs send_mail --limit 1", 0, `there are more: --after "later.`},
			{"jobs send_mail --search ada --state later --cancel", 0, "selected: 2. Nothing was changed"},
			{"jobs send_mail --search ada --state later --run", 0, "jobs that match in other states: 1 given_up"},
			{"jobs send_mail --search ada --state later --cancel --execute", 0, "cancelled: 2 jobs that still match: 1 given_up"},
			{"jobs send_mail --search ada --state later --cancel --execute --json", 1, `"left": [ { "state": "given_up", "jobs": 1 } ]`},
			{"retry-effects --all --limit 1", 0, "that is the --limit, so more effects may match"},
			{"jobs send_mail gone --cancel --execute", 1, "cancelled: 0"},
			{"jobs send_mail --key k --run --execute", 0, "due: 1"},
			{"jobs send_mail --key k", 0, "k given_up 2000-01-01 00:00:00 1 of 36"},
			{"actor job:send_mail/for-k", 0, "this actor stores a job"},
			{"pause job:send_mail/for-k", 0, "cannot hold a job that runs"},
			{"destroy job:send_mail/for-k --execute", 0, "if the job is running, its context ends"},

			{"jobs send_mail --key ada --cancel --execute", 1, "cancelled: 0"},
			{"jobs send_mail --state later", 0, "--state repeats lists"},
			{"jobs send_mial", 1, `has no job "send_mial"`},
			{"jobs send_mail --all --cancel", 0, "selected: 1."},
			{"jobs send_mail --cancel --execute", 2, "--cancel needs ids"},
			{"jobs send_mail --run --execute", 2, "--run needs ids"},
			{"jobs --cancel --execute", 2, "name a job"},
			{"jobs job:send_mail", 2, "the name that was given to actors.Job"},
			{"jobs send_mail --search= --cancel --execute", 2, "must not be empty"},
			{"jobs send_mail --execute", 2, "either --run or --cancel"},
			{"jobs send_mail --state running --run", 2, "--run needs ids"},
			{"jobs send_mail --state repeats --cancel", 2, "remove its call of Repeat"},
			{"jobs send_mail --state dead", 2, `state "dead": must be later`},
			{"jobs send_mail --limit 1001 --all --cancel --execute", 2, "limit 1001: must be 1 to 1000"},
			{"jobs send_mail --after later.x.y", 2, "a cursor that an earlier call has returned"},
			{"jobs send_mail --search " + strings.Repeat("x", 1001), 2, "search of 1001 bytes: must be at most 1000"},
			{"jobs", 0, "send_mail send_mail 0 0 0 0 1"},
		} {
			rt.Drain(t)
			var out strings.Builder
			code := admin.Command(t.Context(), rt.Runtime, strings.Fields(step.line), &out, &out)
			if code != step.code || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), step.want) {
				t.Errorf("%s: exit code %d, want %d and %q:\n%s", step.line, code, step.code, step.want, &out)
			}
		}
	})
}

func TestO5_NoCommandShowsHiddenFieldsOfJobs(t *testing.T) {
	type invitation struct {
		To    string `json:"to"`
		Token string `json:"token" lockstep:"hidden"`
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, mail, in := t.Context(), actors.Job[invitation]("invite"), invitation{"ada", "s3cret"}
		mail.Repeat(actors.Daily("03:00", time.UTC), in)
		rt := runtimetest.OpenConfig(t, runtime.Config{
			Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
			Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[invitation]) error {
				return actors.Permanent(errors.New("refused"))
			})},
		})
		for _, delay := range []time.Duration{0, time.Hour} {
			when := actors.Available(actors.In(delay))
			err := errors.Join(mail.Enqueue(ctx, rt, in, when), mail.Enqueue(ctx, rt, in, when, actors.Replace(delay.String())),
				mail.EnqueueMany(ctx, rt, []invitation{in}, when))
			if err != nil {
				t.Fatal(err)
			}
		}
		rt.Drain(t)
		lines := []string{"jobs invite --details", "jobs invite --state repeats --details", "failed-effects --details", "reminders", "problems"}
		const typ = "job:invite"
		instances, err := rt.DB.Instances(ctx, typ, "", 100)
		if err != nil {
			t.Fatal(err)
		}
		for _, i := range instances {
			lines = append(lines, "state "+typ+"/"+i.Key.ID, "actor "+typ+"/"+i.Key.ID)
			history, err := rt.Admin().History(ctx, actors.Address{Type: typ, ID: i.Key.ID}, runtime.HistorySelection{})
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range history.Messages {
				lines = append(lines, "message "+m.ID+" --details")
			}
		}
		lists := 0
		for _, line := range lines {
			var out strings.Builder
			if code := admin.Command(ctx, rt.Runtime, strings.Fields(line+" --json"), &out, &out); code == 2 || strings.Contains(out.String(), in.Token) {
				t.Errorf("%s: exit code %d:\n%s", line, code, &out)
			}
			if strings.Contains(strings.Join(strings.Fields(out.String()), ""), `"arguments":[{"to":"ada"}]`) {
				lists++
			}
		}
		if lists != 2 {
			t.Errorf("%d messages show the other fields of their list, want 2", lists)
		}
	})
}
