package statement

import (
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// KeyType is the type of a primary key. In Go, each id is a string that fits into an address.
type KeyType int

// The types of keys. The zero KeyType stands for the column id, which has the random texts of Insert.
const (
	IntegerKey KeyType = iota + 1
	UUIDKey
	TextKey // its id has ~2F in place of a slash, and so on
)

var (
	uuidPattern = regexp.MustCompile(`^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$`)
	// routeWords follow the path of a list in its routes, so no id may be one of them.
	routeWords = []string{"delete", "import", "imports"}
)

// emptyKeyID is the id of a row whose key is the empty text, because the id "" means that there is no row.
const emptyKeyID = "~"

// IDOf returns the id for a stored key.
func (k KeyType) IDOf(stored string) string {
	if k != TextKey {
		return stored
	}
	if stored == "" {
		return emptyKeyID
	}
	var id strings.Builder
	for i, b := range []byte(stored) {
		isPlain := 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z' || '0' <= b && b <= '9' || b == '-' || b == '_'
		if isPlain && (i > 0 || !slices.Contains(routeWords, stored)) {
			id.WriteByte(b)
		} else {
			fmt.Fprintf(&id, "~%02X", b)
		}
	}
	return id.String()
}

// Stored returns the key for an id. A visitor can send any text, so it also reports whether a row can have that id.
func (k KeyType) Stored(id string) (any, bool) {
	switch k {
	case IntegerKey:
		number, err := strconv.ParseInt(id, 10, 64)
		return number, err == nil && strconv.FormatInt(number, 10) == id
	case UUIDKey:
		return id, uuidPattern.MatchString(id)
	case TextKey:
		text, _ := url.PathUnescape(strings.ReplaceAll(id, "~", "%")) // "" for a malformed id, and for emptyKeyID
		return text, k.IDOf(text) == id && IsStorable(text)
	}
	return id, IsStorable(id)
}

// maxBoundKeys limits the parameters of a list. Both databases have a limit for a statement, and the driver of SQLite needs quadratic time.
const maxBoundKeys = 128

// BindIDs is BindList for the keys that belong to any number of ids.
func (q *Query) BindIDs(k KeyType, ids ...string) string {
	var keys []any
	for _, id := range ids {
		if key, ok := k.Stored(id); ok {
			keys = append(keys, key)
		}
	}
	if len(keys) > maxBoundKeys {
		return q.bindManyKeys(k, keys)
	}
	if k != IntegerKey || len(keys) == 0 {
		return q.BindList(keys)
	}
	// Without the CAST, PostgreSQL would refuse a number that is too large for the column.
	return q.Bind("(CAST(? AS bigint)"+strings.Repeat(", CAST(? AS bigint)", len(keys)-1)+")", keys...)
}

// bindManyKeys needs at most one parameter. Stored has checked each character of a number and of a UUID, so these can stand in the SQL.
// Texts become the names in a JSON object, which both databases read with the same function.
func (q *Query) bindManyKeys(k KeyType, keys []any) string {
	texts := make([]string, len(keys))
	for i, key := range keys {
		texts[i] = fmt.Sprint(key)
	}
	switch k {
	case IntegerKey:
		return "(" + strings.Join(texts, ", ") + ")"
	case UUIDKey:
		return "('" + strings.Join(texts, "', '") + "')"
	}
	names := make(map[string]int, len(texts))
	for _, text := range texts {
		names[text] = 0
	}
	object, _ := json.Marshal(names) // cannot fail
	return q.Bind("(SELECT key FROM json_each(?))", string(object))
}

// WhereKey keeps the rows that have one of the ids, which a visitor may have sent.
func (q *Query) WhereKey(k KeyType, ids ...string) {
	q.WhereIn(q.ID, q.BindIDs(k, ids...))
}
