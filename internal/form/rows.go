package form

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Limits of rows.
const (
	MaxRows        = 1000 // of one list
	maxIndexDigits = 15   // leaves room to count on, also in JavaScript
)

// step is one row in a form name.
type step struct {
	list  place
	name  string // the form name of the list
	index int    // in the form
}

// Names are the names of a form's fields in ascending order, so that each of many lists finds its own without reading all.
type Names []string

// NamesOf returns the keys of a map.
func NamesOf[V any](fields map[string]V) Names { return slices.Sorted(maps.Keys(fields)) }

// Rows returns the indexes of the rows of a list, in ascending order.
func (n Names) Rows(list string) []int {
	var all []int
	prefix := list + "."
	start, _ := slices.BinarySearch(n, prefix)
	for _, name := range n[start:] {
		tail, ok := strings.CutPrefix(name, prefix)
		if !ok {
			break
		}
		number, _, _ := strings.Cut(tail, ".")
		if index, ok := ParseIndex(number); ok {
			all = append(all, index)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// ParseIndex reads the index of a row. Each index has one spelling, so two names never mean the same field.
func ParseIndex(text string) (int, bool) {
	if !isDigits(text) || len(text) > maxIndexDigits || text[0] == '0' && text != "0" {
		return 0, false
	}
	index, err := strconv.Atoi(text)
	return index, err == nil
}

// FormName turns a name with positions in slices, such as "lines.1.qty", into the name that the form has used, such as "lines.7.qty".
// The two differ if the form's indexes have gaps.
func (r Result) FormName(field string) string {
	if len(r.rows) == 0 {
		return field
	}
	name, rest := "", field
	for len(name) <= r.longestList+1 {
		part, tail, more := strings.Cut(rest, ".")
		indexes := r.rows[strings.TrimSuffix(name, ".")]
		if position, ok := ParseIndex(part); ok && position < len(indexes) {
			part = strconv.Itoa(indexes[position])
		}
		if !more {
			return name + part
		}
		name, rest = name+part+".", tail
	}
	return name + rest
}

// addRows records the rows in a form name. It refuses a row beyond the limit of its list, and returns false.
func (d *decoder) addRows(steps []step) bool {
	for _, s := range steps {
		indexes := d.rows[s.name]
		position, known := slices.BinarySearch(indexes, s.index)
		if known {
			continue
		}
		if len(indexes) == MaxRows {
			d.report(s.name, s.list.label(), tooManyRows.with(strconv.Itoa(MaxRows))) // sortProblems keeps one for each list
			return false
		}
		if d.rows == nil {
			d.rows = map[string][]int{}
		}
		d.rows[s.name] = slices.Insert(indexes, position, s.index)
		d.longestList = max(d.longestList, len(s.name))
	}
	return true
}
