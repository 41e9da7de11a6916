package table

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Key is the type of the key of a table that the application has not created. In Go, each id is a string that fits into an address.
type Key int

// The types of keys. The zero Key stands for the columns id and created of a generated table.
const (
	IntegerKey Key = iota + 1
	UUIDKey
	TextKey // its id has ~2F in place of a slash, and so on
)

// NewID says where the key of a new row comes from. With the zero NewID, the database assigns it, or a field of the row has it.
type NewID int

// The ways in which Insert makes a key.
const (
	NextNumber NewID = iota + 1 // the highest key plus 1
	RandomUUID
)

var (
	uuidPattern = regexp.MustCompile(`^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$`)
	// routeWords follow the path of a list in its routes, so no id may be one of them.
	routeWords = []string{"delete", "import", "imports"}
)

// emptyKeyID is the id of a row whose key is the empty text, because the id "" means that there is no row.
const emptyKeyID = "~"

// idOf returns the id for a stored key.
func (k Key) idOf(stored string) string {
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

// stored returns the key for an id. A visitor can send any text, so it also reports whether a row can have that id.
func (k Key) stored(id string) (any, bool) {
	switch k {
	case IntegerKey:
		number, err := strconv.ParseInt(id, 10, 64)
		return number, err == nil && strconv.FormatInt(number, 10) == id
	case UUIDKey:
		return id, uuidPattern.MatchString(id)
	case TextKey:
		text, _ := url.PathUnescape(strings.ReplaceAll(id, "~", "%")) // "" for a malformed id, and for emptyKeyID
		return text, k.idOf(text) == id && isStorable(text)
	}
	return id, isStorable(id)
}

// bindIDs is bindList for the keys that belong to ids.
func (q *Query) bindIDs(k Key, ids []string) string {
	var keys []any
	for _, id := range ids {
		if key, ok := k.stored(id); ok {
			keys = append(keys, key)
		}
	}
	if k != IntegerKey || len(keys) == 0 {
		return q.bindList(keys)
	}
	// Without the CAST, PostgreSQL would refuse a number that is too large for the column.
	return q.bind("(CAST(? AS bigint)"+strings.Repeat(", CAST(? AS bigint)", len(keys)-1)+")", keys)
}

// whereKey is whereID for ids that a visitor may have sent.
func (q *Query) whereKey(k Key, ids []string) {
	q.whereIDIn(q.bindIDs(k, ids))
}

// RefersByKey is Refers for a column that refers to a table with a Key.
func (q *Query) RefersByKey(column string, k Key, id string) {
	switch key, ok := k.stored(id); {
	case !ok:
		q.Where("FALSE")
	case k == IntegerKey:
		q.Where(column+" = CAST(? AS bigint)", key)
	default:
		q.Where(column+" = ?", key)
	}
}
