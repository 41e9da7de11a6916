package table_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/purge"
)

var rootOfAcme = purge.Root{Table: "teams", ID: "acme"}

// fillTeams gives acme more lines than one part has, and folders that refer to each other in a circle. Beta gets a few rows.
func (s shop) fillTeams() {
	s.exec(`
		INSERT INTO categories SELECT id, id, 1, 'Tea' FROM teams;
		INSERT INTO contacts (id, team_id, created, email) SELECT id, id, 1, 'mill@example.com' FROM teams;
		INSERT INTO folders (id, team_id, created, name, parent_id) VALUES ('b', 'beta', 1, 'B', 'b');
		INSERT INTO bills (id, team_id, created, subject) VALUES ('m1', 'acme', 1, 'March'), ('m2', 'acme', 2, 'May')`)
	s.insertNumbered(1100, `INSERT INTO bill_lines SELECT 'l' || n, 'acme', n, 'm2', n, 'acme', 1 FROM numbers`)
	s.insertNumbered(50, `
		INSERT INTO folders (id, team_id, created, name, parent_id) SELECT 'f' || n, 'acme', n, 'F', 'f' || (n % 50 + 1) FROM numbers`)
	s.exec(`CREATE INDEX lines_by_bill ON bill_lines (bill_id); CREATE INDEX lines_by_category ON bill_lines (category_id)`)
}

// enlargeAcme gives the team too many rows for a deletion in the request.
func (s shop) enlargeAcme() {
	s.exec(`CREATE TABLE own_bulk (team_id text REFERENCES teams ON DELETE CASCADE)`)
	s.insertNumbered(2001, `INSERT INTO own_bulk SELECT 'acme' FROM numbers`)
}

func (s shop) rowsOfAcme() (sum int) {
	for _, name := range []string{"categories", "contacts", "folders", "bills", "bill_lines"} {
		sum += s.count(name + ` WHERE team_id = 'acme'`)
	}
	return sum
}

// write calls work as web.Write calls its function, so the jobs that it enqueues commit with it.
func (s site) write(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	_, err := s.rt.WriteRows(ctx, store.RowsWrite{SQL: true, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("null"), work(ctx, tx.(*sql.Tx))
	}})
	return err
}

func (s site) purge(id string, first ...string) error {
	return s.write(s.t.Context(), func(ctx context.Context, tx *sql.Tx) error { return s.engine.Purge(ctx, tx, "teams", id, first...) })
}

func (s site) purgeAcme() error { return s.purge("acme", "members") }

// withBothSizes runs a test with a team that Purge deletes, and with one that the job deletes.
func withBothSizes(t *testing.T, test func(t *testing.T, s site, isLarge bool)) {
	t.Parallel()
	for size, isLarge := range map[string]bool{"small": false, "large": true} {
		t.Run(size, func(t *testing.T) {
			withSite(t, func(t *testing.T, s site) {
				s.fillTeams()
				if isLarge {
					s.enlargeAcme()
				} else {
					s.exec(`DELETE FROM bill_lines WHERE position > 10`)
				}
				test(t, s, isLarge)
			})
		})
	}
}

func TestPurgedTeamIsClosedAtOnceAndEmptiedByALaterProcess(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		shop.fillTeams()
		shop.enlargeAcme()
		folder := t.TempDir()
		inFolder := func(p *program) { p.folder = folder }
		var pdf actors.File
		t.Run("the request", func(t *testing.T) {
			s := shop.serve(t, idle, inFolder)
			pdf = s.attachPDF("bill")
			running, before := s.confirmedCSV(s.ada, acme+"/categories", "Name\nLate"), s.rowsOfAcme()
			must(t, s.purgeAcme())
			want(t, "the list is refused", s.isRefused(s.ada, acme+"/bills", ""), true)
			want(t, "the file is refused", s.isRefused(s.ada, pdfOfFirstBill, ""), true)
			s.runImport(running)
			want(t, "import", s.stateOf(running), "stopped")
			want(t, "rows that are left to the job", s.rowsOfAcme(), before)
		})
		s := defineShop(shop.database, nil).serve(t, inFolder)
		s.waitForCount("teams", 1)
		s.waitForDeletion(pdf)
		want(t, "rows", s.rowsOfAcme(), 0)
		want(t, "folders of the other team", s.count("folders WHERE parent_id IS NOT NULL"), 1)
	})
}

// partCounter is a purge.Host that checks the size of each part.
type partCounter struct {
	site
	left *int // the rows of acme after the last part
}

func (c partCounter) Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	before := c.rowsOfAcme()
	err := c.write(ctx, work)
	*c.left = c.rowsOfAcme()
	want(c.t, "a part has more than 1,000 rows", before-*c.left > 1000, false)
	return err
}

func (c partCounter) Client() actors.Client { return c.rt }

func (partCounter) Sweep(context.Context) error { return nil }

func TestTeamIsPurgedInPartsWithTablesThatHaveNoDef(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.fillTeams()
		s.exec(`
			CREATE TABLE "Own Remarks" (bill text REFERENCES bills ON DELETE CASCADE, category text NOT NULL REFERENCES categories);
			CREATE TABLE own_pairs (
				team_id text REFERENCES teams ON DELETE CASCADE, category text REFERENCES categories, PRIMARY KEY (team_id, category))
				` + s.either("WITHOUT ROWID", "") + `;
			ALTER TABLE contacts ADD COLUMN last_bill text REFERENCES bills;
			ALTER TABLE bills ADD COLUMN payer text REFERENCES contacts;
			ALTER TABLE teams ADD COLUMN contact text REFERENCES contacts;
			CREATE TABLE own_shares (
				team_id text REFERENCES teams ON DELETE CASCADE, partner text REFERENCES teams ON DELETE CASCADE,
				category text NOT NULL REFERENCES categories);
			UPDATE teams SET contact = 'acme' WHERE id = 'acme';
			INSERT INTO own_shares VALUES ('acme', 'beta', 'acme'), ('beta', 'acme', 'acme');
			INSERT INTO "Own Remarks" VALUES ('m1', 'acme'), (NULL, 'beta');
			INSERT INTO own_pairs SELECT id, id FROM teams;
			UPDATE bills SET payer = 'acme';
			UPDATE contacts SET last_bill = 'm1' WHERE id = 'acme'`)
		english, err := locale.New(locale.Config{})
		must(t, err)
		host := partCounter{s, new(s.rowsOfAcme())}
		for s.count("teams") == 2 { // a slow machine needs several jobs
			must(t, performJob(t.Context(), purge.New(s.DB, english, host).Job(), rootOfAcme, 1))
		}
		want(t, "rows that were left to the cascade", *host.left, 0)
		left := [4]int{s.count(`"Own Remarks"`), s.count("own_pairs"), s.count("categories"), s.count("folders WHERE parent_id IS NOT NULL")}
		want(t, "remarks, pairs, categories and folders of the other team", left, [4]int{1, 1, 1, 1})
	}, idle)
}

func TestTeamIsPurgedAsFarAsItsConstraintsAllow(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.enlargeAcme()
		s.exec(`
			CREATE TABLE own_ledgers (team_id text REFERENCES teams);
			CREATE TABLE own_rings (
				id text PRIMARY KEY, team_id text REFERENCES teams ON DELETE CASCADE, next text REFERENCES own_rings CHECK (next IS NOT NULL));
			INSERT INTO own_ledgers VALUES ('acme');
			INSERT INTO own_rings VALUES ('a', 'acme', 'b'), ('b', 'acme', 'a')`)
		wantRefusal(t, "without a cascade", s.purgeAcme(), "Nothing was deleted, because this is still used in Own ledgers.")
		wantPart(t, "a first table without a cascade", s.purge("acme", "people"), "no ON DELETE CASCADE leads from it to people")
		must(t, s.purge("\x00"))
		want(t, "the list", s.status(s.ada, acme+"/bills"), http.StatusOK)

		s.exec(`DELETE FROM own_ledgers`)
		must(t, s.purgeAcme()) // with references that cannot be cleared
		s.waitForCount("teams", 1)
	})
}

func TestTeamIsPurgedWithItsFilesIfTheDatabaseAllowsIt(t *testing.T) {
	withBothSizes(t, func(t *testing.T, s site, isLarge bool) {
		const team = `team_id text NOT NULL REFERENCES teams ON DELETE CASCADE`
		s.exec(`
			ALTER TABLE teams ADD COLUMN contact text REFERENCES contacts;
			CREATE TABLE own_shares (` + team + `, partner text NOT NULL REFERENCES teams ON DELETE CASCADE, category text NOT NULL REFERENCES categories);
			CREATE TABLE own_tasks (id text PRIMARY KEY, ` + team + `, assignee text NOT NULL, FOREIGN KEY (team_id, assignee) REFERENCES members);
			CREATE TABLE own_reviews (
				` + team + `, task text NOT NULL REFERENCES own_tasks, reader text, FOREIGN KEY (team_id, reader) REFERENCES members);
			CREATE TABLE own_hints (` + team + `, reader text, FOREIGN KEY (team_id, reader) REFERENCES members);
			UPDATE teams SET contact = 'acme' WHERE id = 'acme';
			INSERT INTO own_shares VALUES ('acme', 'beta', 'acme'), ('beta', 'acme', 'acme'), ('beta', 'beta', 'beta');
			INSERT INTO own_tasks SELECT user_id, team_id, user_id FROM members;
			INSERT INTO own_reviews SELECT team_id, user_id, user_id FROM members;
			INSERT INTO own_hints SELECT team_id, user_id FROM members`)
		pdf := s.attachPDF("bill")
		must(t, s.purgeAcme())
		want(t, "members", s.text(`SELECT string_agg(user_id, ' ') FROM members`), "cy")
		if !isLarge {
			want(t, "teams at once", s.count("teams"), 1)
		}
		s.waitForCount("teams", 1)
		s.waitForDeletion(pdf)
		want(t, "shares of the other team", s.count("own_shares"), 1)
	})
}

func TestTeamStaysWholeIfTheDatabaseKeepsARow(t *testing.T) {
	withBothSizes(t, func(t *testing.T, s site, _ bool) {
		s.exec(`
			ALTER TABLE teams ADD COLUMN parent text REFERENCES teams;
			CREATE TABLE own_links (
				id text PRIMARY KEY, team_id text REFERENCES teams ON DELETE CASCADE, referrer text REFERENCES teams, link text REFERENCES own_links)`)
		before := s.rowsOfAcme()
		for _, obstacle := range []string{
			`UPDATE teams SET parent = 'acme' WHERE id = 'beta'`,
			`INSERT INTO own_links VALUES ('b', 'beta', 'acme', NULL)`,
			`INSERT INTO own_links VALUES ('a', 'acme', NULL, NULL), ('b', 'beta', NULL, 'a')`,
			s.either(`CREATE TRIGGER keep BEFORE DELETE ON bills BEGIN SELECT RAISE(ABORT, 'kept'); END`, `
				CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'kept'; END $$;
				CREATE TRIGGER keep BEFORE DELETE ON bills FOR EACH ROW EXECUTE FUNCTION keep()`),
		} {
			s.exec(`UPDATE teams SET parent = NULL; DELETE FROM own_links;` + obstacle)
			wantPart(t, obstacle, s.purgeAcme(), "Nothing was deleted, because")
			want(t, "members and rows", [2]int{s.count("members"), s.rowsOfAcme()}, [2]int{3, before})
		}
	})
}

// runPurge performs the jobs of a purge on an idle site, until one fails or the team is deleted.
func (s site) runPurge() (err error) {
	for err == nil && s.count("teams") == 2 {
		err = s.perform("purge_rows", rootOfAcme, 1)
	}
	return err
}

func TestPurgeLeavesRowsToTheCascadeIfATriggerAllowsOnlyThat(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const billExists = `EXISTS (SELECT 1 FROM own_bills WHERE id = OLD.bill)`
		s.exec(`
			CREATE TABLE own_bills (id int PRIMARY KEY, team_id text REFERENCES teams ON DELETE CASCADE);
			CREATE TABLE own_lines (bill int NOT NULL REFERENCES own_bills ON DELETE CASCADE);
			INSERT INTO own_bills VALUES (1, 'acme'); INSERT INTO own_lines VALUES (1);` + s.either(
			`CREATE TRIGGER keep BEFORE DELETE ON own_lines WHEN `+billExists+` BEGIN SELECT RAISE(ABORT, 'kept'); END`, `
			CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF `+billExists+` THEN RAISE 'kept'; END IF; RETURN OLD; END $$;
			CREATE TRIGGER keep BEFORE DELETE ON own_lines FOR EACH ROW EXECUTE FUNCTION keep()`))
		must(t, s.runPurge())
		want(t, "lines", s.count("own_lines"), 0)
	}, idle)
}

func TestFailedPurgeSaysWhatToDoAndCanBeRetried(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addBills()
		s.exec(`CREATE TABLE own_ledgers (bill text REFERENCES bills); INSERT INTO own_ledgers VALUES ('m1')`) // as if stored after the request
		wantPart(t, "advice", s.runPurge(), "retry this job")
		s.exec(`DELETE FROM own_ledgers`)
		must(t, s.runPurge())
		want(t, "rows", s.rowsOfAcme(), 0)
	}, idle)
}
