package runtime_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// sales is a pad that stages two commit actions for each line. One inserts the line into an application table, the other checks
// that row.
type sales struct {
	*pads
	enter, check *actors.CommitActionType[pad, string, actors.None]
	ran          record
	do           func(ctx context.Context, tx appTx, c actors.Committing[string]) error // instead of checking, if not nil
}

func defineSales(t *testing.T) *sales {
	t.Helper()
	s := &sales{}
	s.pads = definePads(func(t *actors.Turn[pad], p *pad, line string) error {
		s.enter.Stage(t, line)
		s.check.Stage(t, line)
		if strings.HasPrefix(line, "fail once") && t.Attempt() == 1 {
			return errors.New("after staging")
		}
		return nil
	})
	s.enter = action(t, s.Type, "enter", func(ctx context.Context, tx appTx, c actors.Committing[string]) error {
		s.ran.add(fmt.Sprintf("enter %s %s/%s %d.%d", c.In, c.Type, c.ActorID, c.Sequence, c.Attempt))
		if c.MessageID == "" || c.Generation == 0 {
			return fmt.Errorf("the message id or the generation is missing: %+v", c)
		}
		return tx.Exec(ctx, "INSERT INTO sales (line, message) VALUES (?, ?)", c.In, c.MessageID)
	})
	s.check = action(t, s.Type, "check", func(ctx context.Context, tx appTx, c actors.Committing[string]) error {
		s.ran.add("check " + c.In)
		if s.do != nil {
			return s.do(ctx, tx, c)
		}
		lines, err := tx.Texts(ctx, "SELECT line FROM sales WHERE message = ?", c.MessageID)
		if err != nil || len(lines) != 1 {
			return fmt.Errorf("%d rows of the action before, %w", len(lines), err)
		}
		return nil
	})
	return s
}

// openSales opens a fresh database with the application's table.
func openSales(t *testing.T) store.Store {
	t.Helper()
	db := openStore(t)
	createSalesTable(t, db)
	return db
}

// createSalesTable creates the application's table for the duration of the test.
func createSalesTable(t *testing.T, db store.Store) {
	t.Helper()
	d := databaseOf(t)
	do := func(ctx context.Context, statement string) {
		if err := d.begin(ctx, db, func(ctx context.Context, tx appTx) error { return tx.Exec(ctx, statement) }); err != nil {
			t.Error(err)
		}
	}
	do(t.Context(), "CREATE TABLE sales (line VARCHAR(50) NOT NULL, message VARCHAR(50) NOT NULL)")
	if d != inSQLite { // the SQLite database is deleted after the test
		t.Cleanup(func() { do(context.Background(), "DROP TABLE sales") })
	}
}

// expectSales compares the rows of the application's table, in the order of their message ids, which ascend.
func expectSales(t *testing.T, db store.Store, want ...string) {
	t.Helper()
	var got []string
	err := databaseOf(t).begin(t.Context(), db, func(ctx context.Context, tx appTx) (err error) {
		got, err = tx.Texts(ctx, "SELECT line FROM sales ORDER BY message")
		return err
	})
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("the application's table has %q, want %q (%v)", got, want, err)
	}
}

// G12: the writes of a commit action are committed with the actor's state. Several actions run in the order in which they were
// staged.
func TestG12_CommitActionsCommitWithTheirTurn(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineSales(t), openSales(t)
		rt := start(t, db, config(s))
		s.ask(t, rt.Runtime, "a", "one")
		s.ask(t, rt.Runtime, "a", "two")
		s.ask(t, rt.Runtime, "b", "three")
		expectSales(t, db, "one", "two", "three")
		s.ran.expect(t, "actions", "enter one pad/a 1.1", "check one", "enter two pad/a 2.1", "check two", "enter three pad/b 1.1", "check three")
		s.expect(t, rt.Runtime, "a", "one", "two")
	})
}

// G14: the commit actions of a failed turn do not run. The next attempt stages them again.
func TestG14_FailureDiscardsStagedCommitActions(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineSales(t), openSales(t)
		rt := start(t, db, config(s))
		s.ask(t, rt.Runtime, "a", "fail once")
		expectSales(t, db, "fail once")
		s.ran.expect(t, "actions", "enter fail once pad/a 1.2", "check fail once")
	})
}

// G11: a turn with commit actions is flushed alone, however much else is waiting.
func TestG11_CommitActionsAreFlushedAlone(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, inner := defineSales(t), openSales(t)
		other := actors.Define("other", func() pad { return pad{} })
		otherWrite := actors.Message[string, int](other, "write")
		var together chan struct{} // ends the turns of a round
		otherWrite.Handle(func(p *pad, _ *actors.Turn[pad], line string) (int, error) {
			<-together
			p.Lines = append(p.Lines, line)
			return len(p.Lines), nil
		})
		db := &faultyStore{Store: inner}
		cfg := config(s)
		cfg.Types = append(cfg.Types, other)
		rt := start(t, db, cfg)
		alone, mixed := 0, 0
		db.set(func(b *store.Flush) error {
			if c, err := b.ActionCommit(); err != nil {
				return err
			} else if c != nil {
				alone++
			} else if len(b.Commits) > 1 {
				mixed++
			}
			return nil
		}, nil)
		var want []string
		for round := range 5 {
			var errs [2][10]error
			together = make(chan struct{})
			release := db.hold()
			for i := range 10 {
				go func() { // each waits for the flush that is held
					_, errs[0][i] = s.write.Tell(t.Context(), rt, s.Ref(fmt.Sprint(i)), fmt.Sprint(round))
				}()
				go func() {
					_, errs[1][i] = otherWrite.Tell(t.Context(), rt, other.Ref(fmt.Sprint(i)), fmt.Sprint(round))
				}()
			}
			settle()
			release()
			pass(5 * time.Second)
			release = db.hold()
			close(together)
			settle()
			release()
			pass(time.Second)
			for _, err := range append(errs[0][:], errs[1][:]...) {
				if err != nil {
					t.Fatal(err)
				}
			}
			want = append(want, fmt.Sprint(round))
		}
		if alone != 50 || mixed == 0 {
			t.Errorf("%d flushes of one commit with actions, want 50; %d of several without", alone, mixed)
		}
		for i := range 10 {
			s.expect(t, rt.Runtime, fmt.Sprint(i), want...)
			if got, err := other.Ref(fmt.Sprint(i)).Snapshot(t.Context(), rt); err != nil || !slices.Equal(got.Lines, want) {
				t.Errorf("a neighbour has %q, %v", got.Lines, err)
			}
		}
	})
}

// D37, G19: inside a commit action, a call that waits is refused at once, so none can deadlock. A message commits or rolls back
// with the turn, is not checked by a policy, and runs without Announce.
func TestD37_CommitActionSendsButDoesNotWait(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineSales(t), openSales(t)
		recipient := actors.Define("recipient", func() pad { return pad{} })
		note := actors.Message[string, actors.None](recipient, "note")
		note.Handle(func(p *pad, _ *actors.Turn[pad], line string) (actors.None, error) {
			p.Lines = append(p.Lines, line)
			return actors.None{}, nil
		})
		cfg := rarePolling(config(s))
		cfg.PollIdle = time.Hour
		cfg.Types = append(cfg.Types, recipient)
		cfg.Policy.Message = func(_ context.Context, r actors.Request) error {
			if r.Type == "recipient" {
				return actors.ErrUnauthorized
			}
			return nil
		}
		rt := start(t, db, cfg)
		pass(time.Minute)
		s.do = func(ctx context.Context, tx appTx, c actors.Committing[string]) error {
			_, askErr := s.write.Ask(ctx, rt, s.Ref("b"), "x")
			_, snapshotErr := s.Ref("b").Snapshot(ctx, rt)
			_, own := s.Ref("a").Snapshot(ctx, rt)
			_, waitErr := s.write.Wait(ctx, rt, actors.MessageRef{Type: "pad", ActorID: "a", Operation: "write", ID: c.MessageID})
			refused := map[string]error{
				"Ask": askErr, "Snapshot": snapshotErr, "Snapshot of itself": own, "Wait": waitErr,
			}
			if writer, ok := db.(*sqlite.Store); ok {
				refused["Write"] = writer.Write(ctx, func(context.Context, *sql.Tx) error { return nil })
			}
			for what, err := range refused {
				expectIs(t, what, err, actors.ErrInsideTransaction)
			}
			if _, err := note.TellTx(ctx, rt, tx.Tx(), recipient.Ref("h"), c.In); err != nil {
				return err
			}
			if _, err := note.Tell(ctx, c.Client, recipient.Ref("h"), c.In+" too"); err != nil {
				return err
			}
			if c.In == "lost" {
				return actors.Reject("no", "not this one")
			}
			return nil
		}
		begun := time.Now()
		s.ask(t, rt.Runtime, "a", "kept")
		_, err := s.write.Ask(t.Context(), rt, s.Ref("a"), "lost")
		as[*actors.Rejected](t, err)
		settle()
		if took := time.Since(begun); took > time.Second {
			t.Errorf("it took %v", took)
		}
		if got, err := rt.Committed(t.Context(), actors.Address{Type: "recipient", ID: "h"}); err != nil || string(got.State) != `{"lines":["kept","kept too"]}` {
			t.Errorf("the recipient has %s, %v", got.State, err)
		}
		expectSales(t, db, "kept")
	})
}

// D27: if the answer to a commit is lost, the application's row ends up stored exactly once, whether or not that commit
// succeeded.
func TestD27_UnclearCommitAppliesItsActionOnce(t *testing.T) {
	for _, committed := range []bool{true, false} {
		t.Run(fmt.Sprint("committed=", committed), func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				s, inner := defineSales(t), openSales(t)
				db := &faultyStore{Store: inner}
				cfg := config(s)
				cfg.AskTimeout = time.Minute
				rt := start(t, db, cfg)
				cut := onceFor(commits, errUnclear)
				if committed {
					db.set(nil, cut)
				} else {
					db.set(cut, nil)
				}
				if n := s.ask(t, rt.Runtime, "a", "x"); n != 1 {
					t.Errorf("answer %d", n)
				}
				s.ask(t, rt.Runtime, "a", "y")
				pass(time.Minute)
				expectSales(t, inner, "x", "y")
				s.expect(t, rt.Runtime, "a", "x", "y")
			})
		})
	}
}

// G8, G12: an owner whose lease was taken over writes no application rows either.
func TestG8_StaleOwnersActionsAreRolledBack(t *testing.T) {
	onEach(t, testG8Actions)
}

func testG8Actions(t *testing.T) {
	s := defineSales(t)
	stores := openShared(t, 2)
	one, two := &faultyStore{Store: stores[0]}, stores[1]
	createSalesTable(t, two)
	cfg := config(s)
	cfg.Lease, cfg.Renew, cfg.AskTimeout = 30*time.Second, 10*time.Second, time.Minute
	a := start(t, one, cfg)
	let := make(chan struct{})
	one.set(func(b *store.Flush) error { // the first owner stops, as if by SIGSTOP, just before it commits its turn
		if commits(b) {
			<-let
		}
		return nil
	}, nil)
	m := s.tell(t, a.Runtime, "a", "x")
	eventually(t, "the turn is claimed", func() bool { _, waiting, _, _ := two.Message(t.Context(), m.ID); return waiting == "running" })
	two.Offset(time.Minute)
	b := start(t, two, cfg)
	eventually(t, "it is taken over", func() bool {
		got, _, _, err := two.Message(t.Context(), m.ID)
		return err == nil && got.Status == store.Completed
	})
	close(let)
	s.tell(t, a.Runtime, "a", "y")
	eventually(t, "the next one", func() bool {
		got, err := s.Ref("a").Snapshot(t.Context(), b)
		return err == nil && slices.Equal(got.Lines, []string{"x", "y"})
	})
	expectSales(t, two, "x", "y")
}

// G13: a query that gets hold of a turn stages no commit action either.
func TestG13_QueriesStageNoCommitActions(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var kept *actors.Turn[pad]
		p := definePads(func(t *actors.Turn[pad], _ *pad, _ string) error { kept = t; return nil })
		ran := false
		enter := action(t, p.Type, "enter", func(context.Context, appTx, actors.Committing[string]) error { ran = true; return nil })
		stage := actors.Query(p.Type, "stage", func(pad) int { enter.Stage(kept, "smuggled"); return 1 })
		actors.Observable(p.Type, "staging", func(q pad) int {
			if kept != nil && q.has("observed") {
				enter.Stage(kept, "smuggled")
			}
			return 1
		})
		db := openSales(t)
		cfg := config(p)
		rt := start(t, db, cfg)
		p.ask(t, rt.Runtime, "a", "one")
		if _, err := stage.Ask(t.Context(), rt, p.Ref("a")); err != nil {
			t.Fatal(err)
		}
		p.ask(t, rt.Runtime, "a", "observed")
		settle()
		if ran {
			t.Error("a commit action ran that no turn had staged")
		}
	})
}

// Invalid arguments of a commit action fail the turn, as those of an effect do.
func TestG12_CommitActionArgumentsAreBounded(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var enter *actors.CommitActionType[pad, any, actors.None]
		p := definePads(func(t *actors.Turn[pad], _ *pad, line string) error {
			enter.Stage(t, map[string]any{"large": strings.Repeat("x", 101), "endless": math.Inf(1), "fine": 1}[line])
			return nil
		})
		enter = action(t, p.Type, "enter", func(context.Context, appTx, actors.Committing[any]) error { return nil })
		cfg := config(p)
		cfg.PayloadBytes = 100
		rt := start(t, openSales(t), cfg)
		for line, kind := range map[string]string{"large": "TooLarge", "endless": "InvalidDocument"} {
			_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), line)
			if failed := as[*actors.MessageFailed](t, err); !strings.Contains(failed.Kind, kind) || failed.Attempts != 1 {
				t.Errorf("%s: %+v", line, failed)
			}
		}
		p.ask(t, rt.Runtime, "a", "fine")
		p.expect(t, rt.Runtime, "a", "fine")
	})
}

// Open reports each misconfigured commit action by name.
func TestOpenChecksCommitActions(t *testing.T) {
	inTime(t, func(t *testing.T) {
		db, s := openSales(t), defineSales(t)
		define := func(name string, actions ...string) *actors.Type[pad] {
			typ := actors.Define(name, func() pad { return pad{} })
			for _, name := range actions {
				action(t, typ, name, func(context.Context, appTx, actors.Committing[string]) error { return nil })
			}
			return typ
		}
		empty, pooled, native := define("empty"), define("pooled"), define("native")
		actors.CommitAction[pad, *sql.Tx, string, int](empty, "nothing", nil)
		actors.CommitAction(pooled, "in_pool", func(context.Context, *sql.DB, actors.Committing[string]) (int, error) { return 0, nil })
		actors.CommitAction(native, "in_pgx", func(context.Context, pgx.Tx, actors.Committing[string]) (int, error) { return 0, nil })
		lacksPgx := `commit action "in_pgx": its function takes a pgx.Tx, which ` + db.Dialect() + " does not provide"
		if databaseOf(t) == inPostgres {
			lacksPgx = ""
		}
		for _, c := range []struct {
			name    string
			typ     actors.AnyType
			culprit string
		}{
			{"nothing wrong", define("fine", "fine"), ""},
			{"no function", empty, `commit action "nothing" has a nil function`},
			{"no transaction", pooled, `commit action "in_pool": its function takes a *sql.DB`},
			{"PostgreSQL's transaction", native, lacksPgx},
			{"one name for two", define("stranger", "enter"), `two commit actions are named "enter", of pad and of stranger`},
			{"twins", define("twice", "twin", "twin"), `twice: two commit actions are named "twin"`},
			{"no name", define("badly", "not a name"), `"not a name"`},
		} {
			rt, err := runtime.Open(t.Context(), db, config(s, c.typ))
			switch {
			case c.culprit == "" && err != nil:
				t.Errorf("%s: %v", c.name, err)
			case c.culprit != "" && (err == nil || !strings.Contains(err.Error(), c.culprit)):
				t.Errorf("%s: %v, want it to say %q", c.name, err, c.culprit)
			}
			if err == nil {
				rt.Close()
			}
		}
	})
}
