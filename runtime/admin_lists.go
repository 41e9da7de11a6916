package runtime

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/store"
)

// describeFilter writes pairs of names and values as "type:order message:place". It leaves out empty values.
func describeFilter(pairs ...string) string {
	var words []string
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			words = append(words, pair[0]+":"+pair[1])
		}
	}
	return strings.Join(words, " ")
}

// formatPosition returns the cursor of a row in a list that is ordered by time and id.
func formatPosition(at time.Time, id string) string { return fmt.Sprint(at.UnixMicro(), "-", id) }

// parsePaging validates the cursor and the limit of such a list. An empty cursor is its beginning.
func parsePaging(cursor string, limit int) (store.Position, int, error) {
	limit, badLimit := bounded("limit", limit, 100, MaxAdminList)
	after, badCursor := parsePosition("after", cursor)
	return after, limit, cmp.Or(badLimit, badCursor)
}

func parsePosition(what, cursor string) (store.Position, error) {
	if cursor == "" {
		return store.Position{}, nil
	}
	at, id, _ := strings.Cut(cursor[1:], "-")              // the first character may be a minus sign
	micros, err := strconv.ParseInt(cursor[:1]+at, 10, 59) // beyond the year 9999
	if err != nil || !isID(id) {
		return store.Position{}, &OutOfRange{what, fmt.Sprintf("%.60q", cursor), "a cursor that an earlier call has returned"}
	}
	return store.Position{At: time.UnixMicro(micros), ID: id}, nil
}

// isID reports whether s has the form of the id of a row.
func isID(s string) bool { return len(s) == 36 && uuid.Validate(s) == nil }

// storableText replaces the bytes of a filter that a database would refuse to compare with a text.
func storableText(s string) string {
	return strings.ToValidUTF8(strings.ReplaceAll(s, "\x00", "\uFFFD"), "\uFFFD")
}
