package form

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// FieldOffer is the hidden field in which a form seals its Offer. It is apart from [FieldShown], which the client rewrites.
const FieldOffer = "_ls_fields"

// Offer is what a browser can send by POST from one form element.
type Offer struct {
	ID      string   // the Form of its Rendered, or "" if the application has written the element
	Form    string   // the Name of its Rendered, or ""
	Actions []string // the address of the form; empty if its method is not POST
	Others  []string // the addresses to which its buttons send it
	Names   []string // of its controls that are not disabled
}

// Sent is a part of the input that a request sets.
type Sent struct {
	Name    string // as in a form
	Pattern string // the name with * for the index of each row

	isHolder bool // it is a nested struct, a list or a row, which the request only creates
	isList   bool // it is an empty list of rows
}

// RowName returns a name for which a form shows the rows that can offer the part, or "" if that needs no row.
func (s Sent) RowName() string {
	switch {
	case s.isList:
		return s.Name + ".0"
	case s.Name != s.Pattern:
		return s.Name
	}
	return ""
}

// Patterns returns the sorted names with * for the index of each row. Names that the input lacks stay as they are if keepsOthers is set.
func (s *Schema) Patterns(names []string, keepsOthers bool) []string {
	var patterns []string
	for _, name := range names {
		if _, steps, ok := s.find(name); ok {
			patterns = append(patterns, patternOf(name, steps))
		} else if keepsOthers {
			patterns = append(patterns, name)
		}
	}
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

// patternOf returns a name with * for the index of each row. The steps are those that Schema.find has returned for it.
func patternOf(name string, steps []step) string {
	for _, s := range slices.Backward(steps) {
		name = s.name + ".*" + name[len(s.name)+1+len(strconv.Itoa(s.index)):]
	}
	return name
}

// CheckEditable returns an error if one of the patterns is not that of a part of the input which a visitor can set.
func (s *Schema) CheckEditable(patterns []string) error {
	for _, pattern := range patterns {
		if !slices.Contains(s.Patterns([]string{strings.ReplaceAll(pattern, ".*", ".0")}, false), pattern) {
			return fmt.Errorf("%s has no field %q that a visitor can set: fields have the names of its JSON", s.input, pattern)
		}
	}
	return nil
}

// sentList collects the first name of each pattern.
type sentList struct {
	all  []Sent
	seen map[string]bool
}

// add leaves out the two kinds of field that need no offer. An input that is one value cannot be sent without that. The boxes of a
// table.Selection are outside of its form, and a list that is empty by now has none.
func (l *sentList) add(p place, sent Sent) {
	if len(p.Index) == 0 && p.Row == nil || p.Tag.Get("lockstep") == "selection" || l.seen[sent.Pattern] {
		return
	}
	if l.seen == nil {
		l.seen = map[string]bool{}
	}
	l.all, l.seen[sent.Pattern] = append(l.all, sent), true
}

// SentByForm returns what the values of a form set. An empty value counts, because it can create a row or a nested struct.
func (s *Schema) SentByForm(values map[string][]string) []Sent {
	var list sentList
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if p, steps, ok := s.find(name); ok && p.Nested == nil && len(values[name]) > 0 {
			list.add(p, Sent{Name: name, Pattern: patternOf(name, steps), isHolder: p.Row != nil})
		}
	}
	return list.all
}

// SentByJSON returns what is not zero in the input that a document was decoded into. It reads the input and not the document, so it does
// not matter how a key was spelled. A program that encodes the same struct sends the other fields as zero.
func (s *Schema) SentByJSON(input any) []Sent {
	var list sentList
	if v := reflect.ValueOf(input).Elem(); s.single != nil {
		list.addValue(s.single, v, Sent{Name: s.single.Name, Pattern: s.single.Name}, 0)
	} else {
		list.addFields(s.root, v, Sent{}, 0)
	}
	return list.all
}

// addFields adds the fields of a struct, and reports whether one is not zero. The names of prefix are empty or end with a dot.
func (l *sentList) addFields(typ reflect.Type, v reflect.Value, prefix Sent, depth int) (found bool) {
	for _, f := range member.Fields(typ) {
		if field := f.Get(v); !field.IsZero() {
			l.addValue(f, field, Sent{Name: prefix.Name + f.Key, Pattern: prefix.Pattern + f.Key}, depth)
			found = true
		}
	}
	return found
}

// addValue adds the value of a field. If that is nested deeper than a form can name, it counts as one value.
func (l *sentList) addValue(f *member.Field, v reflect.Value, at Sent, depth int) {
	addStruct := func(typ reflect.Type, v reflect.Value, name, pattern string) {
		if !l.addFields(typ, v, Sent{Name: name + ".", Pattern: pattern + "."}, depth+1) {
			l.add(place{f}, Sent{Name: name, Pattern: pattern, isHolder: true})
		}
	}
	switch {
	case f.Nested == nil && f.Row == nil, depth == maxDepth*maxDepth:
		l.add(place{f}, at)
	case f.Nested != nil:
		addStruct(f.Nested, v, at.Name, at.Pattern)
	case v.Len() > 0:
		for i := range v.Len() {
			addStruct(f.Row, v.Index(i), at.Name+"."+strconv.Itoa(i), at.Pattern+".*")
		}
	case !v.IsNil():
		l.add(place{f}, Sent{Name: at.Name, Pattern: at.Pattern, isHolder: true, isList: true})
	}
}

// WithoutOffered removes from sent what has one of the sorted patterns, or only holds one of them.
func WithoutOffered(sent []Sent, patterns []string) []Sent {
	return slices.DeleteFunc(sent, func(s Sent) bool {
		_, isOffered := slices.BinarySearch(patterns, s.Pattern)
		return isOffered || s.holdsOneOf(patterns)
	})
}

// WithoutEditable is WithoutOffered for patterns in any order, each of which also stands for all that it contains.
func WithoutEditable(sent []Sent, patterns []string) []Sent {
	return slices.DeleteFunc(sent, func(s Sent) bool {
		return s.holdsOneOf(patterns) || slices.ContainsFunc(patterns, func(pattern string) bool { return IsWithin(s.Pattern, pattern) })
	})
}

func (s Sent) holdsOneOf(patterns []string) bool {
	return s.isHolder && slices.ContainsFunc(patterns, func(pattern string) bool { return IsWithin(pattern, s.Pattern) })
}

// Unoffered returns the problem of a name that its form does not have. It equals that of a name which the input lacks.
func (s Sent) Unoffered() Problem {
	var r Result
	r.reportUnknown(s.Name, unknownField)
	return r.Problems[0]
}
