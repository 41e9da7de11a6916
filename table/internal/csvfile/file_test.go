package csvfile

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

type nameAndTown struct{}

func (nameAndTown) Has(head string) bool { return head == "Name" || head == "Town" }

func open(content string) (*File, error) {
	return Open(func() io.Reader { return strings.NewReader(content) }, nameAndTown{}, Choice{})
}

func TestFileWithMoreRowsThanASpreadsheetIsRefusedBeforeItsEnd(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"\n", ", \r", "x\n"} {
		_, err := open("Name,Town\nTea,Rome\n" + strings.Repeat(line, 1_100_000) + `"never closed`)
		if !strings.Contains(fmt.Sprint(err), "more lines than a spreadsheet") {
			t.Errorf("lines like %q: got the error %v", line, err)
		}
	}
}

func TestEmptyRowsUpToTheEndOfASpreadsheetAreSkipped(t *testing.T) {
	t.Parallel()
	file, err := open("Name,Town\nTea,Rome\n" + strings.Repeat(",\r\n", 1<<20-3) + "Jam,Zürich")
	if err != nil || file.Count != 2 {
		t.Fatalf("got %d rows and the error %v, want 2 rows", file.Count, err)
	}
	if !slices.Contains(file.Spellings[0].Lines, "Jam,ZÃ¼rich") {
		t.Errorf("got the spelling %q, want that of the last row", file.Spellings[0].Lines)
	}
}

func TestLineOfSeparatorsAndSpacesIsNotDivided(t *testing.T) {
	t.Parallel()
	for row, err := range records(strings.NewReader(strings.Repeat("; \t;\"\"", 1000)), ';', false) {
		if err != nil || len(row.Cells) > 0 {
			t.Errorf("got %d cells and the error %v", len(row.Cells), err)
		}
	}
}
