package jobactor_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
)

const (
	plainID      = "01a2c617-ce1c-70c7-ad86-f807e43a8782"
	idempotentID = "key-15e03a86f3d71c032fd597dfc3e881a5" // of "order:7"
	occurrenceID = "at-20260309T1430Z-5f3a"
)

var occurrence = time.Date(2026, 3, 9, 15, 30, 0, 0, time.FixedZone("CET", 3600))

// Databases have these names, so never change an expected text.
func TestStoredNamesStayTheSame(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{jobactor.Type("send_mail"), "job:send_mail"},
		{jobactor.AfterTypes, "job;"},
		{jobactor.IdempotentID("order:7"), idempotentID},
		{jobactor.ReplaceID("Order 7/ü"), "for-Order 7/ü"},
		{jobactor.OccurrenceID(occurrence, "5f3a"), occurrenceID},
		{jobactor.TypePrefix, "job:"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
	if id := jobactor.NewListID(); !regexp.MustCompile(`^many-[0-9a-f-]{36}$`).MatchString(id) || id == jobactor.NewListID() {
		t.Errorf("a list has the id %q, want many- and a new UUID", id)
	}
}

func TestTypeShowsWhetherAnActorIsAJob(t *testing.T) {
	for _, c := range []struct {
		typ, name string
		isJob     bool
	}{
		{"job:mail", "mail", true},
		{"job_log", "job_log", false},
		{"lockstep:schedule", "lockstep:schedule", false},
	} {
		if name, ok := jobactor.Name(c.typ); name != c.name || ok != c.isJob {
			t.Errorf("Name(%q) = %q, %t", c.typ, name, ok)
		}
		if jobactor.IsType(c.typ) != c.isJob {
			t.Errorf("IsType(%q) = %t", c.typ, !c.isJob)
		}
	}
}

func TestIDShowsHowAJobWasEnqueued(t *testing.T) {
	type facts struct {
		key                                  string
		replaces, idempotent, endsWithItsJob bool
	}
	for id, want := range map[string]facts{
		plainID:           {endsWithItsJob: true},
		plainID + "-0":    {endsWithItsJob: true}, // of Emit
		occurrenceID:      {endsWithItsJob: true},
		"many-" + plainID: {},
		idempotentID:      {idempotent: true},
		"for-key-7":       {key: "key-7", replaces: true},
	} {
		key, ok := jobactor.ReplaceKey(id)
		if got := (facts{key, ok, jobactor.HasIdempotencyKey(id), jobactor.EndsWithItsJob(id)}); got != want {
			t.Errorf("%s: got %+v, want %+v", id, got, want)
		}
		key, ok = jobactor.ReplaceKey(id)
		if got := (facts{key, ok, jobactor.HasIdempotencyKey(id), jobactor.EndsWithItsJob(id)}); got != want {
			t.Errorf("%s: got %+v from package actors, want %+v", id, got, want)
		}
	}
}

func TestTimeIsTheOccurrenceOrThatOfTheJobsID(t *testing.T) {
	enqueued := time.UnixMilli(0x01a2c617ce1c)
	for actorID, want := range map[string]time.Time{occurrenceID: occurrence, plainID: enqueued, "for-" + occurrenceID: enqueued} {
		if got := jobactor.Time(actorID, plainID); !got.Equal(want) {
			t.Errorf("%s has the time %v, want %v", actorID, got, want)
		}
	}
}

// Destroying an actor keeps the jobs that it has emitted. That statement is constant, so it has a copy of the prefix.
func TestDriversHaveTheSameTypePrefix(t *testing.T) {
	const want = "target_type NOT LIKE '" + jobactor.TypePrefix + "%'"
	for _, driver := range []string{"sqlite", "postgres", "mysql"} {
		file := filepath.Join("../../runtime/store", driver, "sql/destroy.sql")
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %s", file, want)
		}
	}
}
