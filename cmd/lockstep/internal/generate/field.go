package generate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// kind is a type of the command line.
type kind struct {
	Name      string
	Component string // of package ui
	goType    string
	sqlType   string
	otherwise string // what other generators and databases call it
}

var kinds = []kind{
	{"string", "TextField", "string", "text", "str varchar char email url uuid"},
	{"text", "TextArea", "string", "text", "textarea longtext"},
	{"int", "NumberField", "int64", "bigint", "integer bigint int32 int64 number"},
	{"float", "DecimalField", "float64", "double precision", "double real float32 float64"},
	{"money", "MoneyField", "value.Money", "bigint", "decimal numeric currency"},
	{"bool", "CheckField", "bool", "boolean", "boolean checkbox"},
	{"date", "DateField", "value.Date", "date", "day"},
	{"datetime", "DateTimeField", "value.DateTime", "timestamp", "time timestamp timestamptz naive_datetime utc_datetime"},
	{"enum", "SelectField", "string", "text", "select choice"},
	{"references", "ReferenceField", "string", "text", "ref belongs_to fk"},
}

var enumValue = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_ .+/-]{0,49}$`)

// field is one argument such as price:money. Its exported methods return code for the templates.
type field struct {
	Name       name
	Kind       kind
	IsOptional bool
	Values     []string // of an enum
	Target     target   // of a reference
	of         *resource
}

// parseField reads NAME:TYPE or NAME:TYPE:DETAIL. The question mark may follow any of the parts.
func parseField(typed string) (*field, error) {
	typedName, rest, _ := strings.Cut(strings.TrimRight(strings.ReplaceAll(typed, "?", ""), ", "), ":")
	typedKind, detail, _ := strings.Cut(rest, ":")
	fieldName, err := parseName(typedName)
	if err != nil {
		return nil, err
	}
	f := &field{Name: fieldName, IsOptional: strings.Contains(typed, "?")}
	if f.Kind, err = findKind(fieldName, strings.ToLower(strings.TrimSpace(typedKind))); err != nil {
		return nil, err
	}
	switch {
	case f.Is("enum"):
		f.Values, err = parseValues(fieldName, detail)
	case f.Is("references"):
		f.Name = name(strings.TrimSuffix(string(fieldName), "_id"))
		f.Target.Table, err = parseName(cmp.Or(detail, string(f.Name.plural())))
	case detail != "":
		err = fmt.Errorf("the type %s takes no %q: write %s:%[1]s, and add constraints to the migration", f.Kind.Name, detail, f.Name)
	}
	return f, err
}

func findKind(of name, typed string) (kind, error) {
	var all []string
	var meant string
	for _, k := range kinds {
		if k.Name == typed {
			return k, nil
		}
		if slices.Contains(strings.Fields(k.otherwise), typed) {
			meant = k.Name
		}
		all = append(all, k.Name)
	}
	problem := fmt.Sprintf("unknown type %q", typed)
	if typed == "" {
		problem, meant = "the type is missing", "string"
	}
	if meant = cmp.Or(meant, closest(typed, all)); meant != "" {
		problem += fmt.Sprintf(": write %s:%s", of, meant)
	}
	return kind{}, fmt.Errorf("%s; the types are %s", problem, strings.Join(all, ", "))
}

func parseValues(of name, typed string) ([]string, error) {
	var values []string
	for _, value := range strings.FieldsFunc(typed, func(r rune) bool { return r == ',' || r == ':' }) {
		value = strings.Join(strings.Fields(value), " ")
		if !enumValue.MatchString(value) {
			return nil, fmt.Errorf("%q cannot be a value: use 1 to 50 letters, digits and underscores, as in on_hold", value)
		}
		if slices.Contains(values, value) {
			return nil, fmt.Errorf("the value %q is named twice", value)
		}
		values = append(values, value)
	}
	if len(values) < 2 {
		return nil, fmt.Errorf("an enum needs at least 2 values and has %d: write it like %s:enum:draft,active", len(values), of)
	}
	return values, nil
}

// Is reports whether the field has one of the kinds.
func (f *field) Is(names ...string) bool { return slices.Contains(names, f.Kind.Name) }

// IsNumber reports whether the field's cells are aligned as numbers.
func (f *field) IsNumber() bool { return f.Is("int", "float", "money") }

// IsFilter reports whether the list has tabs for the field.
func (f *field) IsFilter() bool { return f.Is("enum", "bool") }

// Column returns the name in SQL, in JSON and in forms.
func (f *field) Column() name {
	if f.Is("references") {
		return f.Name + "_id"
	}
	return f.Name
}

// Qualified returns the column with the alias of its table.
func (f *field) Qualified() string { return f.of.Alias() + "." + string(f.Column()) }

// GoType is a pointer if the field is optional and its zero is a real value.
func (f *field) GoType() string {
	if f.IsOptional && (f.IsNumber() || f.Is("bool")) {
		return "*" + f.Kind.goType
	}
	return f.Kind.goType
}

// Variable returns the name of the values of an enum or a bool, or of the choices of a reference.
func (f *field) Variable() string {
	switch {
	case f.Is("bool"):
		return "table.YesNo"
	case f.Is("enum"):
		return f.of.One.Local() + f.Name.Exported() + "Values"
	}
	return f.of.One.Local() + f.Name.Exported() + "Choices"
}

// definition returns what follows the column's name in CREATE TABLE.
func (f *field) definition() string {
	definition := f.Kind.sqlType
	switch {
	case !f.IsOptional:
		definition += " NOT NULL"
	case f.Is("string", "text", "enum"):
		definition += " NOT NULL DEFAULT ''"
	}
	if f.IsNumber() {
		definition += fmt.Sprintf(" CHECK (%s = CAST(%[1]s AS %s))", f.Name, f.Kind.sqlType)
	}
	if f.Is("references") {
		definition += " REFERENCES " + string(f.Target.Table)
	}
	return definition
}

// Sort returns the SQL by which the list sorts.
func (f *field) Sort() string {
	switch {
	case f.Is("references"):
		return f.Target.sort()
	case f.Is("string", "text"):
		return "lower(" + f.Qualified() + ")"
	}
	return f.Qualified()
}

// Parameter returns the SQL for the field's value in a statement that has other parameters before those of the fields.
func (f *field) Parameter(others int) string {
	parameter := fmt.Sprint("$", others+slices.Index(f.of.Fields, f)+1)
	if f.Is("references") && f.IsOptional {
		return "nullif(" + parameter + ", '')"
	}
	return parameter
}
