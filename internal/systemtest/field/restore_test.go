package field

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// backup copies the tables of actors, and returns a function that restores them while processes run.
func (b *base) backup(t *testing.T) (restore func()) {
	t.Helper()
	var statements []string
	for name := range strings.FieldsSeq("instances messages ready queued broadcasts effects runs journal") {
		table, columns := "lockstep_"+name, "*"
		if !slices.Contains(b.tables(t), table) {
			continue
		}
		if b.name == "mysql" { // generated columns cannot be written
			columns = strings.ReplaceAll(b.text(t, "SELECT concat('`', column_name, '`') FROM information_schema.columns WHERE table_schema = database() "+
				"AND table_name = '"+table+"' AND coalesce(generation_expression, '') = '' ORDER BY ordinal_position"), "\n", ", ")
		}
		b.exec(t, "CREATE TABLE backup_"+name+" AS SELECT "+columns+" FROM "+table)
		into := map[string]string{"mysql": " (" + columns + ")", "postgres": " OVERRIDING SYSTEM VALUE"}[b.name]
		statements = append(statements, "DELETE FROM "+table, "INSERT INTO "+table+into+" SELECT * FROM backup_"+name)
	}
	return func() {
		t.Helper()
		for _, statement := range statements {
			b.exec(t, statement)
		}
	}
}

// selective is a store that finds waiting messages only while scans is set, so that a test decides which process runs them.
type selective struct {
	store.Store
	scans atomic.Bool
}

func (s *selective) Flush(ctx context.Context, f *store.Flush) error {
	if scans := f.Scans; !s.scans.Load() {
		f.Scans = nil
		defer func() { f.Scans = scans }()
	}
	return s.Store.Flush(ctx, f)
}

type diary struct {
	Lines []string `json:"lines"`
}

// diarist is a process whose actors sign each line with the name of the process, as a handler may store a time or a random id.
type diarist struct {
	*process
	db    *selective
	cfg   runtime.Config
	diary actors.Ref[diary]
	write *actors.MessageType[diary, string, string]
}

func startDiarist(t *testing.T, b *base, name string) *diarist {
	typ := actors.Define("diary", func() diary { return diary{} })
	d := &diarist{db: &selective{Store: b.store(t)}, diary: typ.Ref("a"), write: actors.Message[string, string](typ, "write")}
	d.write.Handle(func(s *diary, _ *actors.Turn[diary], line string) (string, error) {
		s.Lines = append(s.Lines, line+" by "+name)
		return strings.Join(s.Lines, ", "), nil
	})
	d.cfg = fastConfig([]actors.AnyType{typ})
	d.cfg.Idle, d.cfg.Lease, d.cfg.Stale = time.Hour, time.Minute, time.Minute
	d.process = startOn(t, d.db, d.cfg)
	return d
}

// ask writes a line and returns all lines.
func (d *diarist) ask(t *testing.T, line string) string {
	t.Helper()
	d.db.scans.Store(true)
	defer d.db.scans.Store(false)
	all, err := d.write.Ask(t.Context(), d, d.diary, line)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// After a restore, another process takes an actor to the same sequence, revision and generation that this one has in memory.
func TestCommitThatARestoreLostIsNotWrittenBack(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		first, second := startDiarist(t, b, "A"), startDiarist(t, b, "B")
		first.ask(t, "kept")
		restore := b.backup(t)
		first.ask(t, "lost")
		restore()
		second.ask(t, "acknowledged")
		if got, want := first.ask(t, "new"), "kept by A, acknowledged by B, new by A"; got != want {
			t.Errorf("the state is %q, want %q", got, want)
		}
	})
}

// A message that waited at the time of the backup runs twice. Both commits have the same stamp, and different states.
func TestStateOfAMessageThatRanAgainAfterARestoreIsKept(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		first, second := startDiarist(t, b, "A"), startDiarist(t, b, "B")
		run := func(d *diarist) {
			d.db.scans.Store(true)
			defer d.db.scans.Store(false)
			b.waitUntilDrained(t, time.Minute)
		}
		client, err := runtime.Open(t.Context(), b.store(t), first.cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = client.Close() }()
		if _, err := first.write.Tell(t.Context(), client, first.diary, "waited"); err != nil {
			t.Fatal(err)
		}
		restore := b.backup(t)
		run(first)
		restore()
		run(second)
		if got, want := first.ask(t, "new"), "waited by B, new by A"; got != want {
			t.Errorf("the state is %q, want %q", got, want)
		}
	})
}
