package postgres

import (
	"slices"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgproto3"
)

// growBuffer makes room for a batch in the connection's write buffer. pgx starts each request with 1 KB and grows that in small steps, which
// allocates five times the size of a flush.
func growBuffer(c *pgx.Conn, b *pgx.Batch) {
	const perStatement, perArgument, perText, perNumber = 128, 26, 40, 12 // bytes; most texts are ids
	size := 0
	for _, q := range b.QueuedQueries {
		size += perStatement + perArgument*len(q.Arguments)
		for _, argument := range q.Arguments {
			switch values := argument.(type) {
			case []string:
				size += perText * len(values)
			case []*string:
				size += perText * len(values)
			case []int64:
				size += perNumber * len(values)
			}
		}
	}
	c.PgConn().Frontend().Send(room(size))
}

// room is a message that writes nothing, and only grows the buffer by so many bytes.
type room int

var _ pgproto3.FrontendMessage = room(0)

func (n room) Encode(buffer []byte) ([]byte, error) { return slices.Grow(buffer, int(n)), nil }
func (room) Decode([]byte) error                    { return nil }
func (room) Frontend()                              {}
