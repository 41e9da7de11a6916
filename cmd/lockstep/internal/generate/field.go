package generate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/catalog"
)

// uniqueWord ends a field whose value no two rows of an owner may share.
const uniqueWord = "unique"

var (
	enumValue = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_ .+/-]{0,49}$`)
	// uniqueEnd leaves enum:common:unique alone, because colons can separate values too.
	uniqueEnd = regexp.MustCompile(`(?i)^(enum:.*,.*|references:.*|tags:.*|[^:]+): *` + uniqueWord + `$`)
)

// field is one argument such as price:money.
type field struct {
	Name                 name
	IsOptional, IsUnique bool
	IsAdded              bool         // by --add, so stored rows can lack its value
	typed                string       // with the name of its lines
	Values               []string     // of an enum
	Target               target       // of a reference, or of tags
	Page                 *parentPage  // of a reference that --under names
	formula              *formula     // of a sum
	isSummed             bool         // a sum has it as a factor
	upload               *upload      // of a file
	stored               *storedField // of a table that exists
	kind                 kind
	of                   *resource
}

// parseField reads NAME:TYPE, which :DETAIL and :unique can follow. The question mark may follow any of the parts.
func parseField(typed string) (*field, error) {
	typedName, rest, _ := strings.Cut(strings.TrimRight(strings.ReplaceAll(typed, "?", ""), ", "), ":")
	fieldName, err := parseName(typedName)
	if err != nil {
		return nil, err
	}
	f := &field{Name: fieldName, IsOptional: strings.Contains(typed, "?"), IsUnique: uniqueEnd.MatchString(rest)}
	typedKind, detail, _ := strings.Cut(uniqueEnd.ReplaceAllString(rest, "$1"), ":")
	if f.kind, err = findKind(fieldName, strings.ToLower(strings.TrimSpace(typedKind))); err != nil {
		return nil, err
	}
	switch {
	case f.IsUnique && f.kind.unique == "":
		return nil, fmt.Errorf("a field of the type %s cannot be unique: leave out :unique, or choose another type", f.kind.name)
	case f.kind.parse != nil:
		return f, f.kind.parse(f, detail)
	case detail != "":
		return nil, fmt.Errorf("the type %s takes no %q: only :unique can follow it, and other constraints belong into the migration", f.kind.name, detail)
	}
	return f, nil
}

func (f *field) parseValues(typed string) error {
	for _, value := range strings.FieldsFunc(typed, func(r rune) bool { return r == ',' || r == ':' }) {
		value = strings.Join(strings.Fields(value), " ")
		if !enumValue.MatchString(value) {
			return fmt.Errorf("%q cannot be a value: use 1 to 50 letters, digits and underscores, as in on_hold", value)
		}
		if slices.Contains(f.Values, value) {
			return fmt.Errorf("the value %q is named twice", value)
		}
		f.Values = append(f.Values, value)
	}
	if len(f.Values) < 2 {
		return fmt.Errorf("an enum needs at least 2 values and has %d: write it like %s:enum:draft,active", len(f.Values), f.Name)
	}
	return nil
}

func (f *field) parseTarget(typed string) (err error) {
	f.Name = name(strings.TrimSuffix(string(f.Name), "_id"))
	f.Target.Table, err = parseName(cmp.Or(typed, string(f.Name.plural())))
	return err
}

// argument returns the field as a record has it. It leaves nothing to a default, which a later release may change.
func (f *field) argument() string {
	detail := cmp.Or(strings.Join(f.Values, ","), string(f.Target.Table), f.upload.argument(), f.formula.argument())
	return f.fullName() + ":" + f.kind.name + textIf(detail != "", ":"+detail) + textIf(f.IsUnique, ":"+uniqueWord) + textIf(f.IsOptional, "?")
}

// fullName returns the field's name, after that of its lines.
func (f *field) fullName() string {
	return textIf(f.of.parent != nil, string(f.of.Slice)+".") + string(f.Name)
}

// IsReference reports whether the field holds the id of a row.
func (f *field) IsReference() bool { return f.HasChoices() && !f.IsTags() }

// HasChoices reports whether the field is a reference or tags.
func (f *field) HasChoices() bool { return f.Target.Table != "" }

// hasOwnColumn reports whether the resource's table stores the field.
func (f *field) hasOwnColumn() bool { return f.kind.sqlType != "" }

// isPointer reports whether a number or a bool can be NULL. Stored rows cannot all get the same value in a unique field.
func (f *field) isPointer() bool {
	return f.kind.empty == nullPointer && (f.IsOptional || f.IsAdded && f.IsUnique)
}

// IsFilter reports whether the list can be filtered by the field. The filter of a unique reference would find one row.
func (f *field) IsFilter() bool {
	return f.kind.filter != noFilter && f.of.parent == nil && (!f.IsReference() || !f.IsUnique)
}

// HasTabs reports whether the list has a tab for each value of the field.
func (f *field) HasTabs() bool { return f.IsFilter() && f.kind.filter == tabsFilter }

// hidesParameter reports whether the field's filter would have a parameter that each list uses.
func (f *field) hidesParameter() bool {
	return f.HasTabs() && slices.Contains(listParameters, string(f.Name))
}

// IsSorted reports whether the list can be sorted by the field.
func (f *field) IsSorted() bool { return f.kind.order != nil && f.of.parent == nil }

// isSearched reports whether the search looks at the field, even if it is not the title.
func (f *field) isSearched() bool { return strings.Contains(f.kind.fieldtags, "search") }

// Column returns the name in SQL, in JSON and in forms.
func (f *field) Column() name {
	switch {
	case f.IsTags():
		return f.TagColumn() + "s"
	case f.IsReference():
		return f.Name + "_id"
	}
	return f.Name
}

// qualified returns the column of a table that exists with its alias.
func (f *field) qualified() string {
	return f.of.Alias() + "." + catalog.Quote(f.stored.column.Name)
}

// Label returns what users read for the field.
func (f *field) Label() string {
	if f.stored != nil {
		return f.stored.label
	}
	return f.Name.Label()
}

// Resource returns what the field belongs to.
func (f *field) Resource() *resource { return f.of }
