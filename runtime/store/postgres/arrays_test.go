package postgres

import (
	"bytes"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgtype"
)

func TestArraysAreEncodedAsPgxEncodesThem(t *testing.T) {
	ours, theirs := pgtype.NewMap(), pgtype.NewMap()
	registerArrayCodecs(ours)
	for _, test := range []struct {
		oid    uint32
		values []any
	}{
		{pgtype.TextArrayOID, []any{
			[]string{"a", "", "é\"{"}, []string{strings.Repeat("x", 2*arrayBufferBytes)}, []string{}, []string(nil),
			[]*string{new("a")}, []*string{nil, new(""), nil}, []*string{},
		}},
		{pgtype.Int8ArrayOID, []any{[]int64{0, -1, 1 << 62}, []*int64{new(int64(-7)), nil}, []int{1, 2}}},
	} {
		for _, value := range test.values {
			for _, format := range []int16{pgtype.BinaryFormatCode, pgtype.TextFormatCode} {
				got, err := ours.Encode(test.oid, format, value, []byte("before"))
				want, _ := theirs.Encode(test.oid, format, value, []byte("before"))
				if err != nil || !bytes.Equal(got, want) {
					t.Errorf("%T in format %d: %.80q, %v; want %.80q", value, format, got, err, want)
				}
			}
		}
	}
}
