package postgres_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// tenants is an application with row-level security, on a pool of one connection. The pool switches to the role owner when it connects. The
// role tenant has rights on the table notes only, and not even USAGE on the store's schema.
type tenants struct {
	*postgres.Store
	pool          *pgxpool.Pool
	owner, tenant string
}

// tenantsSchema has a deferred trigger that fails unless it runs with the role and the setting of the insert.
const tenantsSchema = `CREATE ROLE %[1]s; CREATE ROLE %[2]s;
CREATE SCHEMA %[1]s AUTHORIZATION %[1]s; CREATE SCHEMA %[2]s AUTHORIZATION %[1]s; GRANT USAGE ON SCHEMA %[2]s TO %[2]s;
SET LOCAL ROLE %[1]s; SET LOCAL search_path = %[2]s;
CREATE TABLE notes (tenant text);
ALTER TABLE notes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own ON notes USING (tenant = current_setting('app.tenant', true));
GRANT SELECT, INSERT ON notes TO %[2]s;
CREATE FUNCTION check_role() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
	ASSERT current_user = '%[2]s' AND current_setting('app.tenant') = NEW.tenant, 'the trigger runs as ' || current_user;
	RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER check_role AFTER INSERT ON notes INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION check_role()`

func openTenants(t *testing.T, mode string, configure func(*pgxpool.Config)) *tenants {
	t.Helper()
	name := fmt.Sprint("lockstep_", time.Now().UnixNano())
	a := &tenants{owner: name + "_owner", tenant: name + "_tenant"}
	admin := pool(t, dsn(t, asyncCommit))
	if _, err := admin.Exec(t.Context(), fmt.Sprintf(tenantsSchema, a.owner, a.tenant)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if _, err := admin.Exec(context.Background(), fmt.Sprintf("DROP OWNED BY %[1]s, %[2]s; DROP ROLE %[1]s, %[2]s", a.owner, a.tenant)); err != nil {
			t.Error(err)
		}
	})
	cfg, err := pgxpool.ParseConfig(dsn(t, asyncCommit, "pool_max_conns=1", "search_path="+a.tenant, "default_query_exec_mode="+mode))
	if err != nil {
		t.Fatal(err)
	}
	cfg.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
		_, err := c.Exec(ctx, "SET ROLE "+a.owner)
		return err
	}
	if configure != nil {
		configure(cfg)
	}
	if a.pool, err = pgxpool.NewWithConfig(t.Context(), cfg); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(a.pool.Close)
	if a.Store, err = postgres.New(t.Context(), a.pool, postgres.Config{Schema: a.owner, NoNotify: true, Limit: time.Minute, WriteLimit: 30 * time.Second}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = a.Close() })
	return a
}

// addNote switches the role with set, calls the store in ways that succeed and fail, and inserts a note.
func (a *tenants) addNote(ctx context.Context, lent actors.Tx, set string) error {
	tx := postgres.Unwrap(lent)
	if _, err := tx.Exec(ctx, set+" ROLE "+a.tenant+"; SET LOCAL app.tenant = 'acme'"); err != nil {
		return err
	}
	if err := a.EnqueueTx(ctx, lent, messageTo("told")); err != nil {
		return err
	}
	if err := a.MarkChanged(ctx, lent, "topic:notes"); err != nil {
		return err
	}
	if err := a.EnqueueTx(ctx, lent, messageTo("\x00")); err == nil {
		return errors.New("the database has accepted a NUL")
	}
	_, err := tx.Exec(ctx, "INSERT INTO notes SELECT 'acme' WHERE current_user = '"+a.tenant+"'")
	return err
}

// expect checks the number of notes, and that the pool's connection has its own role and no tenant.
func (a *tenants) expect(t *testing.T, notes int) {
	t.Helper()
	var role string
	var visible, stored int
	err := a.pool.QueryRow(t.Context(), "SELECT current_user::text, count(*) FROM notes").Scan(&role, &visible)
	if err != nil || role != a.owner || visible != 0 {
		t.Errorf("the next user of the connection is %s and sees %d notes: %v", role, visible, err)
	}
	err = pool(t, dsn(t)).QueryRow(t.Context(), "SELECT count(*) FROM "+a.tenant+".notes").Scan(&stored)
	if err != nil || stored != notes {
		t.Errorf("%d notes are stored, want %d: %v", stored, notes, err)
	}
}

func TestWritesAndActionsMaySwitchTheRole(t *testing.T) {
	for _, mode := range append([]string{"cache_statement"}, modes...) {
		t.Run(mode, func(t *testing.T) {
			a := openTenants(t, mode, nil)
			for i, set := range []string{"SET LOCAL", "SET"} {
				c := finishing(claimed(t, a, set))
				c.Action = func(ctx context.Context, tx actors.Tx) error { return a.addNote(ctx, tx, set) }
				if flushed(t, a, &store.Flush{Commits: []*store.Commit{c}}); c.Outcome != store.Done {
					t.Fatalf("%s ROLE in an action: %s, %v", set, c.Outcome, c.Err)
				}
				a.expect(t, 2*i+1)

				write := store.RowsWrite{Key: set, Keep: time.Hour, Write: func(ctx context.Context, _ any, tx actors.Tx) (json.RawMessage, error) {
					return json.RawMessage("1"), a.addNote(ctx, tx, set)
				}}
				for _, repeated := range []bool{false, true} {
					if written, err := a.WriteRows(t.Context(), write); err != nil || written.Repeated != repeated {
						t.Fatalf("%s ROLE in a write: %+v, %v", set, written, err)
					}
				}
				a.expect(t, 2*i+2)
			}
		})
	}
}

func TestE7_EditMaySwitchTheRole(t *testing.T) {
	for _, mode := range append([]string{"cache_statement"}, modes...) {
		t.Run(mode, func(t *testing.T) {
			a := openTenants(t, mode, nil)
			for i, set := range []string{"SET LOCAL", "SET"} {
				var level string
				write := store.RowsWrite{Key: set, Keep: time.Hour, Edit: &store.Edit{Form: set}}
				write.Write = func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error) {
					err := a.addNote(ctx, forEnqueue, set)
					return json.RawMessage("1"), errors.Join(err, tx.(pgx.Tx).QueryRow(ctx, "SHOW transaction_isolation").Scan(&level))
				}
				if _, err := a.WriteRows(t.Context(), write); err != nil || level != "repeatable read" {
					t.Fatalf("%s ROLE: the level is %s: %v", set, level, err)
				}
				a.expect(t, i+1)
			}
		})
	}
}

func TestEnqueueInAnOwnTransactionNamesAMissingRight(t *testing.T) {
	a := openTenants(t, "cache_statement", nil)
	err := pgx.BeginFunc(t.Context(), a.pool, func(tx pgx.Tx) error {
		if err := a.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo("before")); err != nil {
			return err
		}
		if _, err := tx.Exec(t.Context(), "SET LOCAL ROLE "+a.tenant+"; SET LOCAL app.tenant = 'acme'"); err != nil {
			return err
		}
		if err := a.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo("after")); !strings.Contains(fmt.Sprint(err), "before SET ROLE") {
			t.Errorf("the error does not name the role: %v", err)
		}
		_, err := tx.Exec(t.Context(), "INSERT INTO notes VALUES ('acme')")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	a.expect(t, 1)
}

func TestRolesCostAWriteNoRoundTrip(t *testing.T) {
	s, trips := counted(t, "cache_statement")
	fewest := int64(math.MaxInt64) // the first write prepares statements, and the pool pings a connection after a pause
	for i := range 5 {
		before := trips.Load()
		if _, err := s.WriteRows(t.Context(), rowsWrite(fmt.Sprint(i), func(context.Context, pgx.Tx) error { return nil })); err != nil {
			t.Fatal(err)
		}
		fewest = min(fewest, trips.Load()-before)
	}
	if fewest != 2 {
		t.Errorf("a write takes %d round trips, want 2", fewest)
	}
}

func TestReadWithoutTenantIsReportedIfThePoolHasAHook(t *testing.T) {
	hook := func(cfg *pgxpool.Config) {
		cfg.PrepareConn = func(ctx context.Context, c *pgx.Conn) (bool, error) {
			_, err := c.Exec(ctx, "SET app.tenant = 'none'")
			return true, err
		}
	}
	withHook, withoutHook := openTenants(t, "cache_statement", hook), openTenants(t, "cache_statement", nil)
	for _, c := range []struct {
		app        *tenants
		statements string
		want       []string
	}{
		{withHook, "SELECT FROM notes", []string{"notes"}},
		{withHook, "SET LOCAL app.tenant = 'acme'; SELECT FROM notes", nil},
		{withHook, "SET LOCAL ROLE " + withHook.tenant + "; SELECT FROM notes", nil},
		{withHook, "SELECT FROM notes", []string{"notes"}}, // the connection has kept nothing
		{withHook, "SELECT 1", nil},
		{withoutHook, "SELECT FROM notes", nil},
	} {
		always := func([]string) bool { return true }
		result, err := c.app.ReadRows(t.Context(), store.RowsRead{FindTables: always, SQL: true, Read: func(ctx context.Context, tx any) error {
			_, err := tx.(*sql.Tx).ExecContext(ctx, c.statements)
			return err
		}})
		if err != nil || !slices.Equal(result.WithoutTenant, c.want) {
			t.Errorf("%s: got %q, %v, want %q", c.statements, result.WithoutTenant, err, c.want)
		}
	}
}
