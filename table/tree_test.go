package table_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

const belowItself = "A record cannot be below itself. Choose one that is neither this record nor below it."

// addTree gives acme the folders a, b below a, c below b, and d.
func (s shop) addTree() {
	s.exec(`INSERT INTO folders (id, team_id, created, name, parent_id) VALUES
		('a', 'acme', 1, 'A', NULL), ('b', 'acme', 1, 'B', 'a'), ('c', 'acme', 1, 'C', 'b'), ('d', 'acme', 1, 'D', NULL)`)
}

func (s shop) moveFolder(id, parent string) error {
	return editRow(s.database, s.folders, id, func(row *folder) { row.ParentID = parent })
}

func TestRowIsNotSavedBelowItself(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addTree()
		for _, parent := range []string{"a", "b", "c"} {
			wantRefusal(t, "a below "+parent, s.moveFolder("a", parent), "parent_id: "+belowItself)
		}
		must(t, s.moveFolder("c", "a"))
		want(t, "parent of c", readRow(s.database, s.folders, "c").Parent, "A")

		must(t, s.transact(func(tx *sql.Tx) error {
			_, err := s.folders.AllIn("acme").Set(t.Context(), tx, []string{"a", "d"}, `parent_id = ?`, "b")
			wantRefusal(t, "Set", err, "parent_id: "+belowItself)
			return nil
		}))
		want(t, "roots after Set", s.count(`folders WHERE parent_id IS NULL`), 2)
	})
}

func TestCycleOfAnotherProgramBlocksNoOtherChange(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addTree()
		s.exec(`UPDATE folders SET parent_id = 'b' WHERE id = 'a'`)
		must(t, editRow(s.database, s.folders, "a", func(row *folder) { row.Name = "Top" }))
		must(t, s.moveFolder("d", "b"))
		must(t, s.moveFolder("a", ""))
		want(t, "roots", s.text(`SELECT string_agg(name, '|') FROM folders WHERE parent_id IS NULL`), "Top")
	})
}

func TestImportMakesNoCycle(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := confirmCSV(uploadCSV(s.ada, acme+"/folders", "Name,Parent\nX,Y\nY,X\nZ,Z"))
		want(t, "errors", listedErrors(page), "3 Parent, 4 Parent")
		want(t, "roots", s.count(`folders WHERE parent_id IS NULL`), 2)
	})
}

func TestTwoMovesAtOnceMakeNoCycleOnPostgreSQL(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		s, second := createShop(d), make(chan error, 1)
		s.addTree()
		must(t, s.transact(func(tx *sql.Tx) error {
			_, err := s.folders.AllIn("acme").Set(t.Context(), tx, []string{"a"}, `parent_id = 'd'`)
			go func() { second <- updateRow(d, s.folders, "d", func(row *folder) { row.ParentID = "c" }) }()
			s.waitForBlocked(tx, second)
			return err
		}))
		wantRefusal(t, "the second", <-second, "parent_id: "+belowItself)
		want(t, "roots", s.count(`folders WHERE parent_id IS NULL`), 1)
	})
}

// With a snapshot from before its lock, the second move would not see the first.
func TestE7_MoveInAnEditFormMakesNoCycleOnPostgreSQL(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		s, second := createShop(d).serve(t, idle), make(chan error, 1)
		s.addTree()
		edit := func(change func(*folder)) error {
			_, err := s.rt.WriteRows(t.Context(), store.RowsWrite{SQL: true, Edit: &store.Edit{Form: "edit_folder"},
				Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
					return json.RawMessage("null"), s.folders.AllIn("acme").Update(ctx, tx.(*sql.Tx), "d", func(row *folder) error {
						change(row)
						return nil
					})
				}})
			return err
		}
		calls := 0
		must(t, edit(func(row *folder) { row.Name, calls = "Drafts", calls+1 }))
		want(t, "calls of a function that locks its row", calls, 1)
		must(t, s.transact(func(tx *sql.Tx) error {
			_, err := s.folders.AllIn("acme").Set(t.Context(), tx, []string{"a"}, `parent_id = 'd'`)
			go func() { second <- edit(func(row *folder) { row.ParentID = "c" }) }()
			s.waitForBlocked(tx, second)
			return err
		}))
		wantRefusal(t, "the second", <-second, "parent_id: "+belowItself)
		want(t, "roots", s.count(`folders WHERE parent_id IS NULL`), 1)
	})
}
