package field

import (
	"fmt"
	"strings"
	"testing"
)

// logWorkIfFailed logs the processes and the first rows of pending work. A stall depends on timing, so its seed may not bring it back.
func (b *base) logWorkIfFailed(t *testing.T) {
	if !t.Failed() {
		return
	}
	for _, from := range []string{
		"lockstep_processes", "lockstep_instances WHERE head_sequence <> next_sequence", "lockstep_sends",
		"lockstep_effects WHERE state = 'pending'", "lockstep_reminders",
	} {
		t.Logf("%s:\n%s", from, b.describeRows(t, "SELECT * FROM "+from+" LIMIT 20"))
	}
}

// describeRows returns a line for each row of a query, with the name and the start of each value that is not NULL.
func (b *base) describeRows(t *testing.T, query string) string {
	rows := must(b.sql.QueryContext(t.Context(), query))
	defer func() { _ = rows.Close() }()
	columns := must(rows.Columns())
	var text strings.Builder
	for rows.Next() {
		values := make([]any, len(columns))
		for i := range values {
			values[i] = new([]byte)
		}
		if err := rows.Scan(values...); err != nil {
			t.Fatal(err)
		}
		for i, value := range values {
			if bytes := *value.(*[]byte); bytes != nil {
				fmt.Fprintf(&text, "%s=%.40q ", columns[i], bytes)
			}
		}
		text.WriteByte('\n')
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return text.String()
}
