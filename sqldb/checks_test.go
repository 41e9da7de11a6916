package sqldb_test

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/sqldb"
)

func dropChecks(t *testing.T, address, table, column string) error {
	return sqldb.Migrate(t.Context(), address, func(ctx context.Context, db *sql.DB) error { return sqldb.DropChecks(ctx, db, table, column) })
}

func TestDropChecksRemovesOnlyThoseOfItsColumnWhileAProgramRuns(t *testing.T) {
	t.Parallel()
	const others = `paid int CHECK (paid >= 0), note text DEFAULT 'CHECK (role)', CHECK (role <> 'payer' OR paid > 0)`
	definitions := []string{
		`role text NOT NULL CHECK (role IN ('owner', 'member')), ` + others,
		`"role" text check("role"='owner' or role='it''s (old') NOT NULL, ` + others,
		"role text NOT NULL /* CHECK ( */, " + others + ", -- the role's CHECK (\n CONSTRAINT known CHECK -- )\n (lower(ROLE) IN ('owner', 'paid'))",
		`role text CONSTRAINT a CHECK (role <> 'guest') NOT NULL, ` + others + `, CHECK (role = 'owner'), UNIQUE (id, role)`,
		`role text NOT NULL, ` + others,
		`role text NOT NULL CHECK (length(CAST(role AS text)) = 5 AND role NOT LIKE 'g%'), length int, text text, "like" int, ` + others,
		`role text NOT NULL CHECK (TABLE_.role = 'owner'), ` + strings.ReplaceAll(others, "paid >", `TABLE_."paid" >`),
	}
	for name, database := range map[string]func(*testing.T) string{"SQLite": emptySQLite, "PostgreSQL": emptyPostgres} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := database(t)
			db := open(t, address).DB
			for i, columns := range definitions {
				table := fmt.Sprint("members", i)
				exec := func(statement string) error {
					_, err := db.Exec(strings.ReplaceAll(statement, "TABLE_", table))
					return err
				}
				must(t, exec(`
					CREATE TABLE TABLE_ (id int PRIMARY KEY, `+columns+`);
					CREATE UNIQUE INDEX TABLE__by_role ON TABLE_ (role);
					CREATE TABLE TABLE__tasks (member int REFERENCES TABLE_ ON DELETE CASCADE);
					INSERT INTO TABLE_ (id, role) VALUES (1, 'owner');
					INSERT INTO TABLE__tasks VALUES (1)`))
				must(t, dropChecks(t, address, table, "role"))

				must(t, exec(`INSERT INTO TABLE_ (id, role) VALUES (2, 'guest')`))
				for _, refused := range []string{`NULL, 0`, `'guest', 0`, `'debtor', -1`, `'payer', 0`} {
					if exec(`INSERT INTO TABLE_ (id, role, paid) VALUES (3, `+refused+`)`) == nil {
						t.Errorf("%s: the table accepts %s", columns, refused)
					}
				}
				var note string
				must(t, db.QueryRow(`SELECT note FROM `+table+`_tasks, `+table+` WHERE id = 2`).Scan(&note))
				if note != "CHECK (role)" {
					t.Errorf("%s: the default is %q", columns, note)
				}
			}
			for table, column := range map[string]string{"members0": "missing", "missing": "role"} {
				if err := dropChecks(t, address, table, column); err == nil || !strings.Contains(err.Error(), table+"."+column+": there is no such column") {
					t.Errorf("the error is %v", err)
				}
			}
		})
	}
}
