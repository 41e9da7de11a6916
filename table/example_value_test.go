package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"regexp"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// Minutes is stored as a number, and people write it like 1:30.
type Minutes int64

var hoursAndMinutes = regexp.MustCompile(`^(\d{1,4}):([0-5]\d)$`)

// UnmarshalText reads the entry of a form, and the cell of an import.
func (m *Minutes) UnmarshalText(text []byte) error {
	parts := hoursAndMinutes.FindStringSubmatch(strings.TrimSpace(string(text)))
	if parts == nil {
		return actors.Reject("not_duration", "it must be like 1:30.")
	}
	hours, _ := strconv.Atoi(parts[1]) // both have only digits
	minutes, _ := strconv.Atoi(parts[2])
	*m = Minutes(60*hours + minutes)
	return nil
}

// MarshalText writes the field of a form.
func (m Minutes) MarshalText() ([]byte, error) { return []byte(m.Display()), nil }

func (m Minutes) Display() string { return fmt.Sprintf("%d:%02d", m/60, m%60) }

func (m Minutes) Cell() (string, table.CellKind) { return m.Display(), table.TextCell }

func (Minutes) Stored(search string) string {
	var m Minutes
	if m.UnmarshalText([]byte(search)) != nil {
		return ""
	}
	return strconv.FormatInt(int64(m), 10)
}

// Walk is a row whose title is a Value.
type Walk struct {
	ID     string  `json:"id" db:"id" form:"server"`
	Length Minutes `json:"length" db:"length" fieldtag:"title,search,sort,export"`
}

var walkRows = table.New[Walk](table.Scope[string]{}, table.Def{Name: "walks", Alias: "w"})

// The search finds a value as users see it, and the export keeps a spreadsheet from taking it for a time of day.
func ExampleValue() {
	ctx := context.Background()
	db, err := sql.Open("sqlite", ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	db.SetMaxOpenConns(1) // each connection would have a database of its own
	if _, err := db.ExecContext(ctx, `CREATE TABLE walks (id text PRIMARY KEY, created bigint NOT NULL, length integer NOT NULL);
		INSERT INTO walks VALUES ('a', 1, 90), ('b', 2, 130)`); err != nil {
		log.Fatal(err)
	}

	q := walkRows.List(table.ListState[string]{Search: "1:30"})
	found, err := q.All(ctx, db)
	if err != nil {
		log.Fatal(err)
	}
	for _, walk := range found {
		fmt.Println(walk.ID, walkRows.Title(walk))
	}
	var file strings.Builder
	if err := q.WriteCSV(ctx, db, &file); err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%q\n", file.String())
	// Output:
	// a 1:30
	// "\ufeffLength\r\n'1:30\r\n"
}
