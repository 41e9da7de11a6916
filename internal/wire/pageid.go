package wire

import (
	"math/rand/v2"
	"strconv"
)

// PageID identifies one load of a page for operators, across its connections. It is no secret. Zero is no page.
type PageID uint64

// NewPageID returns a random id with ten hexadecimal digits.
func NewPageID() PageID { return 1<<36 + rand.N[PageID](15<<36) }

func (id PageID) String() string { return strconv.FormatUint(uint64(id), 16) }

// ParsePageID is the reverse of String. It returns zero for other texts.
func ParsePageID(text string) PageID {
	id, err := strconv.ParseUint(text, 16, 64)
	if err != nil {
		return 0
	}
	return PageID(id)
}
