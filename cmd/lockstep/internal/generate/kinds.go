package generate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// kind is a type of the command line, with all that the command writes for a field of it. Its pieces of code have placeholders, which
// field.expand explains.
type kind struct {
	name      string
	otherwise string                     // what other generators and databases call it
	parse     func(*field, string) error // reads what follows the type; nil if nothing may

	goType, sqlType string // sqlType is "" if the field has no column
	empty           emptiness
	sqlRest, unit   string // the end of the column's definition, and its comment
	fieldtags, tags string // of the struct's field, besides those that all fields have
	order           *order // nil if the list cannot be sorted by it
	unique          string // the SQL of what must differ; "" if it cannot be unique

	filter filter

	required code
	optional code // what differs if the field ends with ?
	isWide   bool // its input takes both columns

	sample  sample // NN stands for two digits, and higher ones give a higher value
	fixture sample // of the stored rows of a test, if users choose and do not type the value
}

// emptiness says how an optional field without a value is held.
type emptiness int

const (
	emptyText   emptiness = iota // "" in Go and in SQL
	nullText                     // "" in Go, and NULL
	nullPointer                  // a nil pointer, and NULL, because zero is a real value
)

// filter is the control with which package resource filters a list by a field.
type filter int

const (
	noFilter filter = iota
	tabsFilter
	selectFilter
	daysFilter
)

// code is what a field adds to Validate, to the list and to the dialog.
type code struct {
	check string // the condition, its code and its message; "" if decoding checks all
	cell  string // "" if the list leaves the field out
	input string // without the attributes that depend on the field's position, and the closing parenthesis
}

// order is the key of an index that serves a sort. Package table must sort by the same SQL.
type order struct {
	key            string // "" if no index can serve it
	isPostgresOnly bool   // SQLite has the collation only in this program, and other programs could not write such an index
}

var (
	byValue    = &order{key: "$column"}
	byText     = &order{key: "nullif($column, '') COLLATE reader", isPostgresOnly: true}
	byPosition = &order{key: "(CASE $column $positions END)"}
	byLabel    = &order{}
)

const (
	formattedCell = `@c.Text($head, value.Format(row.$Name))`
	numberCell    = `@c.Number($head, value.Format(row.$Name))`
	linkCell      = `@c.Link($head, string(row.$Name), row.$Name.Href())`
)

var kinds = []kind{
	{
		name: "string", otherwise: "str varchar char uuid", goType: "string", sqlType: "text",
		fieldtags: "line,search", order: byText, unique: "replace(lower($column), '’', '''')", isWide: true,
		required: code{
			check: `site.IsText(in.$Field, 200), "length", "Enter 1 to 200 characters."`,
			cell:  `@c.Text($head, row.$Name)`,
			input: `@ui.TextField($input, row.$Field$required`,
		},
		optional: code{check: `site.IsOptionalText(in.$Field, 200), "length", "Enter at most 200 characters."`},
		sample:   textSample("Sample NN"),
	},
	{
		name: "text", otherwise: "textarea longtext", goType: "string", sqlType: "text",
		fieldtags: "text,search", isWide: true,
		required: code{
			check: `site.IsText(in.$Field, 5000), "length", "Enter 1 to 5,000 characters."`,
			input: `@ui.TextArea($input, row.$Field$required`,
		},
		optional: code{check: `site.IsOptionalText(in.$Field, 5000), "length", "Enter at most 5,000 characters."`},
		sample:   textSample("Sample NN"),
	},
	{
		name: "email", otherwise: "mail e-mail", goType: "value.Email", sqlType: "text",
		fieldtags: "search", order: byText, unique: "lower($column)", isWide: true,
		required: code{
			check: `in.$Field != "", "missing", "Enter an e-mail address."`,
			cell:  linkCell,
			input: `@ui.EmailField($input, row.$Field$required`,
		},
		sample: textSample("sampleNN@example.com"),
	},
	{
		name: "url", otherwise: "uri link website", goType: "value.URL", sqlType: "text",
		fieldtags: "search", order: byText, unique: "$column", isWide: true,
		required: code{
			check: `in.$Field != "", "missing", "Enter a web address."`,
			cell:  linkCell,
			input: `@ui.URLField($input, row.$Field$required`,
		},
		sample: textSample("https://example.com/NN"),
	},
	{
		name: "int", otherwise: "integer bigint int32 int64 number", goType: "int64", sqlType: "bigint", empty: nullPointer,
		sqlRest: "CHECK ($column = CAST($column AS bigint))", tags: `number:"local"`, order: byValue, unique: "$column",
		required: code{cell: numberCell, input: `@ui.NumberField($input, ui.BlankIfNew(row.ID, row.$Field)$required`},
		optional: code{input: `@ui.NumberField($input, row.$Field`},
		sample:   sample{"NN", "NN", "NN"},
	},
	{
		name: "float", otherwise: "double real float32 float64", goType: "float64", sqlType: "double precision", empty: nullPointer,
		sqlRest: "CHECK ($column = CAST($column AS double precision))", tags: `number:"local"`, order: byValue, unique: "$column",
		required: code{cell: numberCell, input: `@ui.DecimalField($input, ui.BlankIfNew(row.ID, row.$Field)$required`},
		optional: code{input: `@ui.DecimalField($input, row.$Field`},
		sample:   sample{"NN.5", "NN.5", "NN.5"},
	},
	{
		name: "money", otherwise: "decimal numeric currency", goType: "value.Money", sqlType: "bigint", empty: nullPointer,
		sqlRest: "CHECK ($column = CAST($column AS bigint))", unit: "cents", order: byValue, unique: "$column",
		required: code{cell: numberCell, input: `@ui.MoneyField($input, ui.BlankIfNew(row.ID, row.$Field)$required`},
		optional: code{input: `@ui.MoneyField($input, row.$Field`},
		sample:   sample{"NN.50", "NN50", "value.Money(NN50)"},
	},
	{
		name: "bool", otherwise: "boolean checkbox", goType: "bool", sqlType: "boolean", empty: nullPointer,
		sqlRest: "CHECK ($column IN (false, true))", order: byValue, filter: tabsFilter,
		required: code{cell: "@c.Cell($head) {\n\t\t@ui.YesNo(row.$Name)\n\t}", input: `@ui.CheckField($input, row.$Field`},
		optional: code{cell: formattedCell, input: `@ui.YesNoField($input, row.$Field`},
		sample:   sample{"$checked", "true", "true"},
		fixture:  sample{"false", "false", "false"},
	},
	{
		name: "date", otherwise: "day", goType: "value.Date", sqlType: "date", empty: nullText,
		order: byValue, unique: "$column", filter: daysFilter,
		required: code{
			check: `in.$Field != "", "missing", "Enter a date."`,
			cell:  formattedCell,
			input: `@ui.DateField($input, row.$Field$required`,
		},
		sample: sample{"2026-01-NN", "'2026-01-NN'", `value.Date("2026-01-NN")`},
	},
	{
		name: "datetime", otherwise: "time timestamp timestamptz naive_datetime utc_datetime", goType: "value.DateTime", sqlType: "timestamp",
		empty: nullText, order: byValue, unique: "$column", filter: daysFilter,
		required: code{
			check: `in.$Field != "", "missing", "Enter a date and a time."`,
			cell:  formattedCell,
			input: `@ui.DateTimeField($input, row.$Field$required`,
		},
		sample: sample{"2026-01-NNT$hour:30", "'2026-01-NN $hour:30:00'", `value.DateTime("2026-01-NN $hour:30:00")`},
	},
	{
		name: "enum", otherwise: "select choice", parse: (*field).parseValues, goType: "string", sqlType: "text",
		order: byPosition, filter: tabsFilter,
		required: code{
			check: `in.$Field != "", "missing", "Choose the $words."`,
			cell:  "@c.Cell($head) {\n\t\t@${variable}Colors.Badge(row.$Name)\n\t}",
			input: `@ui.SelectField($input, row.$Field, $values$required`,
		},
		sample:  textSample("$second"),
		fixture: textSample("$first"),
	},
	{
		name: "references", otherwise: "ref belongs_to fk", parse: (*field).parseTarget, goType: "string", sqlType: "text", empty: nullText,
		sqlRest: "REFERENCES $target", order: byLabel, unique: "$column", filter: selectFilter, isWide: true,
		required: code{
			check: `in.$Field != "", "missing", "Choose the $words."`,
			cell:  `@c.Reference($label, "$name", row.$Field, row.$Name)`,
			input: `@f.Reference($input, row.$Field, row.$Name$required`,
		},
	},
	{
		name: tagsKind, otherwise: "tag many many_to_many many-to-many has_many multiselect", parse: (*field).parseTags,
		filter: selectFilter,
		required: code{
			check: `len(in.$Field) >= 1 && len(in.$Field) <= 100, "count", "Choose 1 to 100 $words."`,
			cell:  `@c.Tags($label, row.$Name)`,
			input: `@f.Tags($input, row.$Field, row.$Name$required`,
		},
		optional: code{check: `len(in.$Field) <= 100, "count", "Choose at most 100 $words."`},
	},
	{
		name: "sum", otherwise: "total", parse: (*field).parseFormula, order: byLabel,
		required: code{cell: numberCell},
	},
	{
		name: "file", otherwise: "attachment upload image photo pdf blob", parse: (*field).parseUpload, goType: "actors.File", sqlType: "text",
		empty: nullText, sqlRest: "REFERENCES stored_files",
		required: code{
			check: `in.$Field.Key != "", "missing", "Choose a file."`,
			cell:  `@c.File($label, "$column", row.$Field)`,
			input: `@f.File($input, row.$Field$required`,
		},
		fixture: sample{SQL: "NULL"},
	},
}

func findKind(of name, typed string) (kind, error) {
	var all []string
	var meant string
	for _, k := range kinds {
		if k.name == typed {
			return k, nil
		}
		if slices.Contains(strings.Fields(k.otherwise), typed) {
			meant = k.name
		}
		all = append(all, k.name)
	}
	problem := fmt.Sprintf("unknown type %q", typed)
	if typed == "" || typed == uniqueWord {
		problem, meant = "the type is missing", strings.TrimSuffix(all[0]+":"+typed, ":")
	}
	if meant = cmp.Or(meant, closest(typed, all)); meant != "" {
		problem += fmt.Sprintf(": write %s:%s", of, meant)
	}
	return kind{}, fmt.Errorf("%s; the types are %s", problem, strings.Join(all, ", "))
}

// kind returns the kind whose fields get such a column, and reports whether there is one.
func (c column) kind() (kind, bool) {
	for _, k := range kinds {
		if sqlType, _, _ := strings.Cut(k.sqlType, " "); sqlType != "" && sqlType == c.standardType() && k.unit == c.unit {
			return k, true
		}
	}
	return kind{}, false
}

// sqlSynonyms has the types of kinds for the other names that migrations use.
var sqlSynonyms = map[string]string{"int": "bigint", "integer": "bigint", "smallint": "bigint", "real": "double", "bool": "boolean"}
