package rows

import (
	"context"
	"database/sql"
	"regexp"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var textConverted = texts.New("The database would store this as the number {number}, and not as it is written.")

// sqliteNumber matches the texts that SQLite can convert to a number.
var sqliteNumber = regexp.MustCompile(`^[\s\v]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[\s\v]*$`)

// checkStaysText refuses a text that SQLite would change. A column's declared type gives it an affinity, and that of a type such as
// STRING or UUID turns 01234 into 1234: see https://sqlite.org/datatype3.html#determination_of_column_affinity.
func (t *Table) checkStaysText(ctx context.Context, tx *sql.Tx, c Column, value any) error {
	text, _ := value.(string)
	if !c.isLoose || !sqliteNumber.MatchString(text) { // the columns of other tables are declared as text
		return nil
	}
	if dialect, err := sqldialect.Of(ctx, tx); dialect != sqldialect.SQLite {
		return err
	}
	var declared string
	const typeOfColumn = `SELECT coalesce((SELECT type FROM pragma_table_info($1) WHERE name = $2 COLLATE NOCASE), '')`
	if err := tx.QueryRowContext(ctx, typeOfColumn, t.def.Name, c.DB).Scan(&declared); err != nil || declared == "" {
		return err // a column without a type converts nothing
	}
	// CAST finds the affinity of a type as a column does. Go and SQLite write some floats differently, and both must give the text back.
	var inGo, inSQL string
	converted := "CAST($1 AS " + statement.Quote(declared) + ")"
	if err := tx.QueryRowContext(ctx, "SELECT "+converted+", CAST("+converted+" AS text)", text).Scan(&inGo, &inSQL); err != nil {
		return err
	}
	if inGo != text || inSQL != text {
		return actors.RejectField(c.Name, "converted", t.locale.Say(textConverted, "{number}", inSQL))
	}
	return nil
}
