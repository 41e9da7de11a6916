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
	for _, query := range []string{
		"SELECT id, state, beat_at, stopped_at FROM lockstep_processes",
		"SELECT id, owner, lease_until, head_sequence, next_sequence FROM lockstep_instances WHERE head_sequence <> next_sequence",
		"SELECT count(*) AS sends FROM lockstep_sends",
		"SELECT id, instance_id, owner, attempts, due_at FROM lockstep_effects WHERE state = 'pending'",
		"SELECT instance_id, operation, due_at FROM lockstep_reminders",
	} {
		t.Logf("%s:\n%s", query, b.describeRows(t, query+" LIMIT 50"))
	}
}

// describeRows returns a line for each row of a query, with each value that is not NULL and its name.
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
				fmt.Fprintf(&text, "%s=%s ", columns[i], bytes)
			}
		}
		text.WriteByte('\n')
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return text.String()
}
