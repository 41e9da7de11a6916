// Package delta encodes new HTML as its difference from HTML that a page has, and decodes that for clients in Go.
//
//	frame := delta.Frame(target, revision, before, after) // nil if after is not much longer
//
// A frame is a JSON array: the target, the revision, the checksum of the result, and then the pieces of the result. A piece is a
// string, or two numbers: the start and the length of a part of the earlier HTML. Browsers apply it, so positions and the
// checksum count UTF-16 code units.
package delta

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// MaxText is the length in bytes of the longest HTML for which Frame makes a difference.
const MaxText = 256 << 10

// Frame returns the frame that turns the HTML before into the HTML after. It returns nil if the two have too little in common.
func Frame(target, revision, before, after string) []byte {
	if len(before) > MaxText || len(after) > MaxText {
		return nil
	}
	frame := newArray()
	frame.addString(target)
	frame.addString(revision)
	return frame.endWithDifference(before, after, len(after)+len(target))
}

// Pieces returns a JSON array with the checksum and the pieces that turn the HTML before into the HTML after. It returns nil if the two
// have too little in common. The caller limits their lengths.
func Pieces(before, after string) []byte {
	return newArray().endWithDifference(before, after, len(after))
}

// array writes a JSON array.
type array struct {
	text   bytes.Buffer
	quoter *json.Encoder
}

func newArray() *array {
	a := &array{}
	a.text.WriteByte('[')
	a.quoter = json.NewEncoder(&a.text)
	a.quoter.SetEscapeHTML(false)
	return a
}

func (a *array) separate() {
	if a.text.Len() > len("[") {
		a.text.WriteByte(',')
	}
}

func (a *array) addString(text string) {
	a.separate()
	_ = a.quoter.Encode(text)         // a string can always be encoded
	a.text.Truncate(a.text.Len() - 1) // the line break
}

func (a *array) addNumber(n int64) {
	a.separate()
	a.text.Write(strconv.AppendInt(a.text.AvailableBuffer(), n, 10))
}

// endWithDifference adds the checksum and the pieces of after, and returns the array. It returns nil if that has more than limit bytes.
func (a *array) endWithDifference(before, after string, limit int) []byte {
	if !utf8.ValidString(before) || !utf8.ValidString(after) {
		return nil
	}
	a.addNumber(int64(Checksum(after)))
	position, done := positions{text: before}, 0
	for _, m := range append(matches(before, after), match{after: len(after)}) {
		if m.after > done {
			a.addString(after[done:m.after])
		}
		if m.length > 0 {
			start := position.of(m.before)
			a.addNumber(start)
			a.addNumber(position.of(m.before+m.length) - start)
		}
		done = m.after + m.length
	}
	if a.text.WriteByte(']'); a.text.Len() > limit {
		return nil
	}
	return a.text.Bytes()
}

// Checksum returns the FNV-1a hash of the UTF-16 code units of a text, without its highest four bits.
func Checksum(text string) uint32 {
	const offset, prime = 2166136261, 16777619
	sum := uint32(offset)
	for _, r := range text {
		if r > 0xFFFF {
			high, low := utf16.EncodeRune(r)
			sum, r = (sum^uint32(high))*prime, low
		}
		sum = (sum ^ uint32(r)) * prime
	}
	return sum << 4 >> 4
}

// positions converts byte offsets into UTF-16 offsets. It counts from the last one, which is usually near.
type positions struct {
	text   string
	offset int
	units  int64
}

func (p *positions) of(offset int) int64 {
	sign := int64(cmp.Compare(offset, p.offset))
	for _, r := range p.text[min(offset, p.offset):max(offset, p.offset)] {
		p.units += sign * int64(utf16.RuneLen(r))
	}
	p.offset = offset
	return p.units
}

// match is a part that both texts have. Its offsets and length are bytes, and it consists of whole characters.
type match struct{ before, after, length int }

const (
	// block is how many bytes the index of the earlier text compares.
	block = 8
	// minMatch is the length from which the two numbers of a match are shorter than its text.
	minMatch = 14
	// candidates is how many equal blocks are tried. Rows of a table have many.
	candidates = 4
	// maxTyped is the length up to which a mere insertion is sent as it is. Indexing a long text for each few words that it grows by would
	// take most of the time.
	maxTyped = 64
)

// matches returns parts of after that before has too, in their order and without overlaps.
func matches(before, after string) (found []match) {
	head := commonPrefix(before, after)
	tail := commonSuffix(before[head:], after[head:])
	add := func(m match) {
		if m = m.trimmed(after); m.length >= minMatch {
			found = append(found, m)
		}
	}
	add(match{0, 0, head})
	end := len(after) - tail
	if isTyped := head+tail == len(before) && end-head <= maxTyped; !isTyped && end-head >= minMatch {
		blocks := indexBlocks(before)
		for at, done, expected := head, head, head; at+block <= end; at++ {
			m := blocks.longest(before, after[done:end], at-done, expected)
			if m.length >= minMatch {
				m.after += done
				add(m)
				done, expected = m.after+m.length, m.before+m.length
				at = done - 1
			}
		}
	}
	add(match{len(before) - tail, end, tail})
	return found
}

// trimmed returns the match without parts of characters at its ends.
func (m match) trimmed(after string) match {
	for m.length > 0 && !utf8.RuneStart(after[m.after]) {
		m = match{m.before + 1, m.after + 1, m.length - 1}
	}
	for m.length > 0 && m.after+m.length < len(after) && !utf8.RuneStart(after[m.after+m.length]) {
		m.length--
	}
	return m
}

// index has the blocks of a text, sorted by their content and then by their offset.
type index []entry

type entry struct {
	content uint64
	offset  int
}

func compareEntries(a, b entry) int {
	if a.content != b.content {
		return cmp.Compare(a.content, b.content)
	}
	return a.offset - b.offset
}

func blockAt(text string, offset int) (content uint64) {
	for i := range block {
		content = content<<8 | uint64(text[offset+i])
	}
	return content
}

func indexBlocks(text string) index {
	blocks := make(index, len(text)/block)
	for i := range blocks {
		blocks[i] = entry{blockAt(text, i*block), i * block}
	}
	slices.SortFunc(blocks, compareEntries)
	return blocks
}

// longest returns the longest match that contains the block of after at an offset. It tries the equal blocks of before that are
// nearest to the expected offset.
func (blocks index) longest(before, after string, at, expected int) (best match) {
	content := blockAt(after, at)
	nearest, _ := slices.BinarySearchFunc(blocks, entry{content, expected}, compareEntries)
	for _, e := range blocks[max(nearest-1, 0):min(nearest+candidates, len(blocks))] {
		if e.content != content {
			continue
		}
		back := commonSuffix(before[:e.offset], after[:at])
		if length := back + commonPrefix(before[e.offset:], after[at:]); length > best.length {
			best = match{e.offset - back, at - back, length}
		}
	}
	return best
}

func commonPrefix(a, b string) (n int) {
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}

func commonSuffix(a, b string) (n int) {
	for n < len(a) && n < len(b) && a[len(a)-1-n] == b[len(b)-1-n] {
		n++
	}
	return n
}
