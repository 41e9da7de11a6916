package records

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// Row has the values of a result row as a database driver returns them. The driver does not reuse them. NULL is read as the zero value.
type Row []any

func (r Row) text(i int) string {
	if b, ok := r[i].([]byte); ok {
		return string(b)
	}
	s, _ := r[i].(string)
	return s
}

func (r Row) int64(i int) int64 {
	switch v := r[i].(type) {
	case int64:
		return v
	case int32:
		return int64(v)
	case int16:
		return int64(v)
	case uint64:
		return int64(v)
	case []byte: // the text protocol of MySQL
		n, _ := strconv.ParseInt(string(v), 10, 64)
		return n
	}
	return 0
}

func (r Row) int(i int) int        { return int(r.int64(i)) }
func (r Row) bool(i int) bool      { return r[i] == true || r.int64(i) != 0 }
func (r Row) time(i int) time.Time { return mailbox.Time(r.int64(i)) }

// key reads the type of an actor, and its id from the next column.
func (r Row) key(i int) store.Key { return store.Key{Type: r.text(i), ID: r.text(i + 1)} }

func (r Row) doc(i int) json.RawMessage {
	switch v := r[i].(type) {
	case []byte:
		return v
	case string:
		return json.RawMessage(v)
	}
	return nil
}
