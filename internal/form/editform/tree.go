package editform

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

// group has the controls or the values of a record or a row, by the name of their field.
type group[V any] map[string]*node[V]

// node has those of one field. A list has rows, by their indexes in the form.
type node[V any] struct {
	values []V
	rows   map[int]group[V]
}

// at returns the node for a name in a form, and creates it and the rows around it. It returns nil if a visitor can set no such field. The
// name of a row creates that row, and has no node.
func (g group[V]) at(record reflect.Type, name string) *node[V] {
	for range member.MaxDepth + 1 {
		f, rest := edit.FieldsOf(record).Cut(name)
		if f == nil || f.IsClosed {
			return nil
		}
		number, inner, _ := strings.Cut(rest, ".")
		index, isRow := form.ParseIndex(number)
		if rest != "" && !isRow {
			return nil
		}
		if g[f.Name] == nil {
			g[f.Name] = &node[V]{}
		}
		n := g[f.Name]
		if !isRow {
			return n
		}
		if n.rows == nil {
			n.rows = map[int]group[V]{}
		}
		if n.rows[index] == nil {
			n.rows[index] = group[V]{}
		}
		g, record, name = n.rows[index], f.Row, inner
	}
	return nil
}

// fields returns those of a record or a row that have a node, in the order of its struct.
func (g group[V]) fields(record reflect.Type) []*edit.Field {
	return edit.FieldsOf(record).Among(maps.Keys(g))
}

// indexes returns those of the rows in ascending order. The receiver may be nil.
func (n *node[V]) indexes() []int {
	if n == nil {
		return nil
	}
	return slices.Sorted(maps.Keys(n.rows))
}

func rowName(list string, index int) string { return list + "." + strconv.Itoa(index) }

// hashes are several results of node.hash, without a separator.
type hashes string

const hashLength = 8

// has reports whether one of the hashes is the given one.
func (h hashes) has(one hashes) bool {
	for ; len(h) >= hashLength; h = h[hashLength:] {
		if h[:hashLength] == one {
			return true
		}
	}
	return false
}

// hash returns a hash of what a browser sends for a field. The function sent returns that for the values of a node. The receiver may be nil.
func (n *node[V]) hash(sent func([]V) []string) hashes {
	sum := sha256.Sum256(n.appendSent(nil, sent))
	return hashes(spelling.EncodeToString(sum[:])[:hashLength])
}

func (n *node[V]) appendSent(text []byte, sent func([]V) []string) []byte {
	if n == nil {
		return text
	}
	for _, value := range sent(n.values) {
		text = append(text, strconv.Quote(comparableText(value))...) // AppendQuote would copy all the text for each value
	}
	for _, index := range n.indexes() {
		text = fmt.Appendf(text, "%d{", index)
		for _, name := range slices.Sorted(maps.Keys(n.rows[index])) {
			if cell := n.rows[index][name].appendSent(nil, sent); len(cell) > len(`""`) {
				text = fmt.Appendf(text, "%q:%s", name, cell)
			}
		}
		text = append(text, '}')
	}
	return text
}

// asSent is the argument of node.hash for the values of a request.
func asSent(values []string) []string { return values }

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// comparableText removes what changes on the way through a browser in every field: the kind of line end, and characters that HTML cannot hold.
func comparableText(text string) string {
	return strings.Map(func(r rune) rune {
		if r == 0 || r == utf8.RuneError {
			return -1
		}
		return r
	}, lineEnds.Replace(text))
}
