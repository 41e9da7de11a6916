package postgres

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/jackc/pgx/v5/pgtype"
)

// A flush sends its rows as arrays, one for each column. pgx encodes each element through an interface, into a buffer that it allocates again
// for each statement. That was a third of all allocations of a busy process. The store's own connections therefore encode the most common arrays
// themselves. Connections of the application keep the codecs of pgx, which send the same bytes.

// arrayBufferBytes is the size of the buffer that a connection keeps for parameters. It holds those of most statements.
const arrayBufferBytes = 128 << 10

// registerArrayCodecs replaces the codecs for text[] and bigint[] of one connection.
func registerArrayCodecs(m *pgtype.Map) {
	buffer := make([]byte, 0, arrayBufferBytes)
	register(m, pgtype.TextArrayOID, arrayCodec[string]{element: pgtype.TextOID, appendValue: appendText, buffer: buffer})
	register(m, pgtype.Int8ArrayOID, arrayCodec[int64]{element: pgtype.Int8OID, appendValue: appendNumber, buffer: buffer})
}

func register[T any](m *pgtype.Map, oid uint32, c arrayCodec[T]) {
	t, _ := m.TypeForOID(oid)
	c.Codec = t.Codec
	m.RegisterType(&pgtype.Type{Name: t.Name, OID: oid, Codec: c})
}

func appendText(b []byte, v string) []byte {
	return append(binary.BigEndian.AppendUint32(b, uint32(len(v))), v...)
}

func appendNumber(b []byte, v int64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(b, 8), uint64(v))
}

// arrayCodec encodes a []T and a []*T in the binary format. It leaves everything else to the codec of pgx.
type arrayCodec[T any] struct {
	pgtype.Codec
	element     uint32                 // OID
	appendValue func([]byte, T) []byte // appends the length and the bytes of an element
	buffer      []byte                 // for the parameters of one statement; pgx copies them before it encodes the next
}

func (c arrayCodec[T]) PlanEncode(m *pgtype.Map, oid uint32, format int16, value any) pgtype.EncodePlan {
	switch value.(type) {
	case []T, []*T:
		if format == pgtype.BinaryFormatCode {
			return c
		}
	}
	return c.Codec.PlanEncode(m, oid, format, value)
}

// Encode implements pgtype.EncodePlan. b has the parameters before this one.
func (c arrayCodec[T]) Encode(value any, b []byte) ([]byte, error) {
	if b != nil && cap(b) < cap(c.buffer) {
		b = append(c.buffer, b...)
	}
	switch values := value.(type) {
	case []T:
		b = c.appendHeader(b, len(values), false)
		for _, v := range values {
			b = c.appendValue(b, v)
		}
	case []*T:
		b = c.appendHeader(b, len(values), slices.Contains(values, nil))
		for _, v := range values {
			if v == nil {
				b = binary.BigEndian.AppendUint32(b, math.MaxUint32) // a length of -1
			} else {
				b = c.appendValue(b, *v)
			}
		}
	}
	return b, nil
}

// appendHeader appends the header of an array with one dimension, whose first index is 1.
func (c arrayCodec[T]) appendHeader(b []byte, length int, hasNull bool) []byte {
	header := [...]uint32{1, 0, c.element, uint32(length), 1}
	if hasNull {
		header[1] = 1
	}
	for _, n := range header {
		b = binary.BigEndian.AppendUint32(b, n)
	}
	return b
}
