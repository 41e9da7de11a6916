package schema

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// U2: databases of users contain these files, or the number of their statements that have run.
func TestU2_LandedMigrationsNeverChange(t *testing.T) {
	const list = "testdata/checksums.txt"
	sums := map[string]string{}
	for line := range strings.Lines(read(t, list)) {
		sum, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		sums[name] = sum
	}
	for _, name := range slices.Concat(glob(t, "*/migrations/*"), glob(t, "*/upgrade/*")) {
		sum := fmt.Sprintf("%x", sha256.Sum256([]byte(read(t, "../../"+name))))
		if want, ok := sums[name]; !ok {
			t.Errorf("%s is new: add the line %q to %s", name, sum+"  "+name, list)
		} else if sum != want {
			t.Errorf("%s has changed: restore it, and add a migration", name)
		}
		delete(sums, name)
	}
	for name := range sums {
		t.Errorf("%s was removed: restore it", name)
	}
}

// U4: the release before a migration keeps working only if that migration adds what it can ignore.
func TestU4_LaterMigrationsOnlyAdd(t *testing.T) {
	for _, driver := range []string{"sqlite", "postgres", "mysql"} {
		for i, name := range glob(t, driver+"/migrations/*") {
			if want := fmt.Sprintf("%04d_", i+1); !strings.HasPrefix(filepath.Base(name), want) {
				t.Errorf("the name of %s must begin with %s, because its position is its version", name, want)
			}
			for _, statement := range statements(read(t, "../../"+name)) {
				if i >= formatVersion && !isAdditive(statement) {
					t.Errorf("%s could break the release before it:\n%s", name, statement)
				}
			}
		}
	}
	for statement, want := range map[string]bool{
		"CREATE TABLE lockstep_a (\n\tb INTEGER NOT NULL\n)":             true,
		"ALTER TABLE lockstep_a ADD COLUMN b INTEGER NOT NULL DEFAULT 0": true,
		"ALTER TABLE lockstep_a ADD COLUMN b INTEGER NOT NULL":           false,
		"ALTER TABLE lockstep_a ADD COLUMN b INTEGER, DROP COLUMN c":     false,
		"DROP TABLE lockstep_a":                                          false,
	} {
		if isAdditive(statement) != want {
			t.Errorf("%q counts as additive: %v", statement, !want)
		}
	}
}

var additive = regexp.MustCompile(`^(CREATE (TABLE|INDEX|OR REPLACE FUNCTION) |ALTER TABLE \S+ ADD (COLUMN [^,]*|KEY \w+ \(.*\))$)`)

func isAdditive(statement string) bool {
	needsValue := strings.HasPrefix(statement, "ALTER") && strings.Contains(statement, "NOT NULL") && !strings.Contains(statement, "DEFAULT")
	onlyGrants := strings.HasPrefix(statement, "DO ") && strings.Count(statement, "EXECUTE ") == 1 && strings.Contains(statement, "EXECUTE format('GRANT ")
	return additive.MatchString(statement) && !needsValue || onlyGrants
}

func TestScriptIsSplitIntoStatements(t *testing.T) {
	got := statements("-- one; two\nCREATE a; -- three\n\n-- four\nCREATE b (\n\tc -- five; six\n);\r\nCREATE f AS $body$\n\tRETURN;\nEND $body$;\n")
	if want := []string{"CREATE a", "CREATE b (\n\tc\n)", "CREATE f AS $body$\n\tRETURN;\nEND $body$"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLayoutHasWhatAMigrationCreates(t *testing.T) {
	const script = `CREATE TABLE IF NOT EXISTS lockstep.lockstep_a (
	id BIGINT NOT NULL, -- a comment
	key TEXT,
	PRIMARY KEY (id),
	UNIQUE KEY lockstep_a_key (key),
	KEY lockstep_a_plain (key),
	CHECK (id > 0)
) STRICT;
CREATE INDEX lockstep_a_other ON lockstep.lockstep_a (id, key)
	WHERE id > 1;
ALTER TABLE lockstep_a ADD COLUMN added TEXT;
`
	for allIndexes, want := range map[bool]string{true: "[added id key] [a_key a_other a_plain]", false: "[added id key] [a_key]"} {
		l := layout{}
		l.add(script, allIndexes)
		if got := fmt.Sprint(slices.Sorted(maps.Keys(l["a"].columns)), slices.Sorted(maps.Keys(l["a"].indexes))); got != want || len(l) != 1 {
			t.Errorf("got %s in %d tables, want %s", got, len(l), want)
		}
	}
}

// glob returns files of the drivers, relative to their parent folder.
func glob(t *testing.T, pattern string) []string {
	t.Helper()
	names, err := filepath.Glob("../../" + pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("%s: %d files, %v", pattern, len(names), err)
	}
	for i, name := range names {
		names[i] = strings.TrimPrefix(filepath.ToSlash(name), "../../")
	}
	return names
}

// read returns a file with the line ends of the repository, which git may have changed on Windows.
func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}
