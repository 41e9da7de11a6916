package generate

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/catalog"
)

const (
	// maxListed is the number of columns after the title that fit into a list, and maxTabs that of the values of a filter.
	maxListed = 7
	maxTabs   = 8
	// maxLine and maxLines limit a text whose column has no limit.
	maxLine  = 1000
	maxLines = 100_000
	// exactDigits is the number of digits that SQLite keeps of a decimal.
	exactDigits = 15
)

// storedField is what the catalog says about a field. The field's kind is a copy that has been adapted to that.
type storedField struct {
	column     *catalog.Column // nil for a title that joins two columns
	label      string
	expression string // takes the place of the column in the tag db
	isReadOnly bool
	isUnlisted bool
}

// kindsOfTypes has the kind that each type starts from. The other types are shown as texts.
var kindsOfTypes = map[catalog.Type]string{
	catalog.Text: "string", catalog.Integer: "int", catalog.Float: "float", catalog.Decimal: "float", catalog.Bool: "bool",
	catalog.Date: "date", catalog.DateTime: "datetime", catalog.Instant: "datetime", catalog.Enum: "enum",
}

func kindNamed(name string) kind {
	return kinds[slices.IndexFunc(kinds, func(k kind) bool { return k.name == name })]
}

// reasonToLeaveOut returns why a column gets no field, or "".
func reasonToLeaveOut(c *catalog.Column, isNamed bool) string {
	switch {
	case !isUsableColumn(c.Name):
		return "its name has one of " + unusableInColumn
	case isSecret(c) && !isNamed:
		return "it looks like a secret; to show it, name the columns in the command"
	case c.Type == catalog.Opaque:
		return "a form cannot show the type " + c.Declared
	}
	return ""
}

// reasonToOnlyShow returns why users cannot edit a column, or "".
func reasonToOnlyShow(c *catalog.Column, isReference bool) string {
	switch {
	case c.IsComputed:
		return "the database computes it"
	case isReference:
		return ""
	case c.IsCounter:
		return "the database numbers it"
	case c.HasOwnFormat:
		return "an edit would not keep the format of its stored values"
	case isAutomaticTime(c):
		return "it records when the row was written"
	case kindsOfTypes[c.Type] == "":
		return "no field edits the type " + c.Declared
	}
	return ""
}

// adoptColumn adds the field of a column. isAssigned is true for a key that users do not enter.
func (r *resource) adoptColumn(c *catalog.Column, isAssigned bool) *field {
	e, words := r.Existing, wordsOf(c.Name)
	isReference := c.Refers != nil && r.mayLabel(c.Refers) && !c.IsComputed
	reason := reasonToOnlyShow(c, isReference)
	f := &field{of: r, Name: nameOf(c.Name), IsOptional: !c.IsNotNull, stored: &storedField{column: c, isReadOnly: isAssigned || reason != ""}}
	switch {
	case reason != "" && !isAssigned:
		e.notef("%s is only shown, because %s.", c.Name, reason)
	case c.Refers != nil && !isReference:
		e.notef("%s has no combobox, because the screen may not or cannot show the rows of %s.", c.Name, c.Refers.Table.Name)
	}
	if c.ReadsNumbers && !f.stored.isReadOnly {
		e.notef("%s refuses a text like 01234, because SQLite stores 1234 in a column of the type %s. The type text would keep it.", c.Name, c.Declared)
	}
	if isReference {
		if last := len(words) - 1; last > 0 && words[last] == "id" {
			words = words[:last]
		} else if f.Name == "id" {
			words = wordsOf(string(nameOf(c.Refers.Table.Name).singular()))
		}
		f.Name, f.kind = nameOf(strings.Join(words, " ")), kindNamed("references")
		f.Target = target{Table: name(c.Refers.Table.Name), existing: r.targetOf(c.Refers)}
	} else {
		f.adaptKind()
	}
	f.stored.label = labelOf(words) + textIf(c.Type == catalog.Instant, " (UTC)")
	r.addNamed(f)
	return f
}

// adaptKind gives a field that is no reference its kind.
func (f *field) adaptKind() {
	c := f.stored.column
	kindName := kindsOfTypes[c.Type]
	switch {
	case kindName == "", c.Type == catalog.Enum && f.stored.isReadOnly, c.HasOwnFormat && c.Type != catalog.Instant:
		f.stored.expression = "CAST(" + f.qualified() + " AS text)"
		kindName = "string"
	case c.Type == catalog.Text && isLongText(c) && !f.stored.isReadOnly:
		kindName = "text"
	case c.Type == catalog.Enum:
		f.Values = c.Values
	}
	f.kind = kindNamed(kindName)
	f.kind.isWide = kindName == "text"
	mayBeNumber := c.Type == catalog.Instant && !f.of.Existing.db.IsPostgres // which a day cannot be compared with
	if f.stored.isReadOnly || len(f.Values) > maxTabs || mayBeNumber {
		f.kind.filter = noFilter
	}
	switch constant, _ := c.Constant(); {
	case c.Type == catalog.Decimal:
		f.kind.goType, f.kind.empty, f.kind.tags = "value.Decimal", nullText, ""
		if c.Scale > 0 {
			f.kind.required.cell = fmt.Sprintf("@c.Number($head, value.Format(row.$Name.WithScale(%d)))", c.Scale)
		}
	case c.Type == catalog.Integer, c.Type == catalog.Float:
		f.IsOptional = true // with a pointer, a stored value of another type does not pass for 0
	case c.Type == catalog.Bool && c.HasDefault() && constant != "false":
		f.IsOptional = true // an empty checkbox could not be told from a missing value
	}
}

// addNamed adds a field under a name that is free.
func (r *resource) addNamed(f *field) {
	isTaken := func() bool {
		return f.hidesParameter() ||
			slices.ContainsFunc(f.members(), func(member string) bool { return slices.Contains(r.members(), member) })
	}
	for wanted, n := f.Name, 2; isTaken(); n++ {
		f.Name = name(fmt.Sprintf("%s_%d", wanted, n))
		if wanted == "id" && n == 2 {
			f.Name = "key"
		}
	}
	r.Fields = append(r.Fields, f)
}

// chooseTitle finds the field that names a row. It adds one for a first and a last name, or for the key if nothing else names a row.
func (r *resource) chooseTitle() {
	e := r.Existing
	var columns []*catalog.Column
	for _, f := range r.Fields {
		columns = append(columns, f.stored.column)
	}
	fieldOf := func(c *catalog.Column) *field { return r.Fields[slices.Index(columns, c)] }
	switch naming := namingColumns(e.table, columns); {
	case len(naming) == 1:
		e.title = fieldOf(naming[0])
	case len(naming) == 2:
		fieldOf(naming[0]).stored.isUnlisted, fieldOf(naming[1]).stored.isUnlisted = true, true
		joined := &storedField{label: "Name", expression: joinedNames(naming, r.Alias()+"."), isReadOnly: true}
		e.title = &field{of: r, Name: "name", kind: kindNamed("string"), stored: joined}
		r.addNamed(e.title)
	case slices.Contains(columns, e.key):
		e.title = fieldOf(e.key)
	default:
		e.title = r.adoptColumn(e.key, true)
		r.Fields = slices.Insert(r.Fields[:len(r.Fields)-1], 0, e.title)
	}
}

// chooseListed keeps the list narrow enough to read. The dialog and the export have all fields.
func (r *resource) chooseListed() {
	listed := r.fieldsWhere(func(f *field) bool { return f != r.Title() && !f.stored.isUnlisted && f.code().cell != "" })
	rank := func(f *field) int {
		return slices.Index([]bool{f.stored.isReadOnly, !f.stored.column.IsNotNull, true}, true)
	}
	slices.SortStableFunc(listed, func(a, b *field) int { return rank(b) - rank(a) })
	var surplus []string
	for _, f := range listed[min(len(listed), maxListed):] {
		f.stored.isUnlisted, surplus = true, append(surplus, f.stored.column.Name)
	}
	if surplus != nil {
		r.Existing.notef("The list has no room for %s. The dialog and the export have them.", strings.Join(surplus, ", "))
	}
	for _, f := range r.fieldsWhere(func(f *field) bool { return f.stored.isUnlisted }) {
		if f.kind.order = nil; !f.HasTabs() {
			f.kind.filter = noFilter
		}
	}
}

// usesDefault reports whether a new row gets the column's default if the field is empty.
func (f *field) usesDefault() bool {
	isCheckbox := f.stored.column.Type == catalog.Bool && !f.IsOptional
	return f.stored.column.HasDefault() && !f.stored.isReadOnly && !isCheckbox
}

// mayBeEmpty reports whether a stored row can do without a value.
func (f *field) mayBeEmpty() bool {
	constant, isConstant := f.stored.column.Constant()
	return !f.stored.column.IsNotNull || f.stored.column.Type == catalog.Text && !f.IsReference() && isConstant && constant == ""
}

func (f *field) isKey() bool { return f.stored.column == f.of.Existing.key }

// storedDeclaration is Declaration for a field of a table that exists.
func (f *field) storedDeclaration() string {
	s, c, isTitle := f.stored, f.stored.column, f == f.of.Title()
	if c == nil {
		return declare(f.Name, "string", s.expression, `fieldtag:"title,search,sort" form:"server"`)
	}
	written := f.storageTags()
	isSearched := isTitle || c.Type == catalog.Text && !isSecret(c) || f.IsReference()
	filter := textIf(f.IsFilter(), "filter")
	shown := joinWords(textIf(isSearched, "search"), textIf(f.IsSorted(), "sort"), "export")
	label := fmt.Sprintf(" label:%q", s.label)
	ownLabel := textIf(s.label != capitalize(strings.ReplaceAll(string(f.Name), "_", " ")), label)
	title := textIf(isTitle, "title")
	if f.IsReference() {
		idTags := fieldtag(written, filter) + label
		labelTags := fmt.Sprintf(`fieldtag:%q%s form:"server"`, joinWords(title, shown), ownLabel)
		return declare(f.Column(), "string", dbTagOf(c), idTags) + "\n" + declare(f.Name, "string", "-", labelTags)
	}
	goType := textIf(f.IsOptional && f.kind.empty == nullPointer, "*") + f.kind.goType
	formTags := f.kind.tags
	if s.isReadOnly {
		formTags = `form:"server"`
	}
	tags := fmt.Sprintf("fieldtag:%q%s %s", joinWords(title, written, filter, shown), ownLabel, formTags)
	return declare(f.Name, goType, cmp.Or(s.expression, dbTagOf(c)), tags)
}

// storageTags returns the fieldtags that say how the field's column is written and read.
func (f *field) storageTags() string {
	c := f.stored.column
	format := joinWords(
		textIf(c.Type == catalog.Instant, "utc"),
		textIf(c.IsPadded, "padded"),
		textIf(c.Type == catalog.Float && c.Bits == 32, "real"),
	)
	if f.stored.isReadOnly {
		return joinWords(textIf(f.stored.expression == "", "read"), format)
	}
	return joinWords(
		textIf(c.Type == catalog.Text && !f.IsReference(), strings.TrimSuffix(f.kind.fieldtags, ",search")),
		textIf(f.kind.goType == "string" && !c.IsNotNull, "null"),
		textIf(f.usesDefault(), "default"),
		textIf(f.isKey(), "once"),
		format,
	)
}

// isChosen reports whether users choose the field's value, and do not type it.
func (f *field) isChosen() bool {
	return f.IsReference() || f.stored.column.Type == catalog.Enum || f.stored.column.Type == catalog.Bool
}

func joinWords(words ...string) string {
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), ",")
}

// storedChecks is Checks for a field of a table that exists.
func (f *field) storedChecks() []string {
	if f.stored.isReadOnly {
		return nil
	}
	c, in := f.stored.column, "in."+f.Column().Exported()
	var checks []string
	add := func(condition, code, text string) {
		checks = append(checks, fmt.Sprintf("%s, %q, %q", condition, code, text))
	}
	isPointer := f.kind.empty == nullPointer
	isPlainText := c.Type == catalog.Text && !f.IsReference()
	isRequired := !f.mayBeEmpty() && (f.IsOptional || !isPointer) // a checkbox always has a value
	if isRequired && (!isPlainText || f.usesDefault()) {
		isFilled, text := in+` != ""`, "Enter a value."
		if isPointer {
			isFilled = in + " != nil"
		}
		if f.usesDefault() { // a new row gets the default
			isFilled = `in.ID == "" || ` + isFilled
		}
		if f.isChosen() {
			text = "Choose a value."
		}
		add(isFilled, "missing", text)
	}
	switch limit := cmp.Or(c.Length, map[string]int{"string": maxLine, "text": maxLines}[f.kind.name]); {
	case f.IsReference():
	case isPlainText && isRequired && !f.usesDefault():
		add(fmt.Sprintf("site.IsText(%s, %d)", in, limit), "length", "Enter "+textIf(limit > 1, "1 to ")+counted(limit, "character")+".")
	case isPlainText:
		add(fmt.Sprintf("site.IsOptionalText(%s, %d)", in, limit), "length", "Enter at most "+counted(limit, "character")+".")
	case c.Type == catalog.Integer && c.Bits < 64:
		add(fmt.Sprintf("value.FitsBits(%s, %d)", in, c.Bits), "range", "Enter a number from "+grouped(-1<<(c.Bits-1))+" to "+grouped(1<<(c.Bits-1)-1)+".")
	case c.Type == catalog.Float && c.Bits < 64:
		add(fmt.Sprintf("%s == nil || max(*%[1]s, -*%[1]s) <= %.1e", in, math.MaxFloat32), "range", "Enter a number with at most 38 digits before its decimals.")
	case c.Type == catalog.Decimal && c.Precision > 0:
		decimals := "none"
		if c.Scale > 0 {
			decimals = strconv.Itoa(c.Scale)
		}
		add(fmt.Sprintf("%s.Fits(%d, %d)", in, c.Precision, c.Scale), "digits", fmt.Sprintf("Enter at most %s before the decimal mark, and %s after it.",
			counted(c.Precision-c.Scale, "digit"), decimals))
	}
	if c.Type == catalog.Decimal && !f.of.Existing.db.IsPostgres && (c.Precision == 0 || c.Precision > exactDigits) {
		add(fmt.Sprintf("%s.Digits() <= %d", in, exactDigits), "digits", "Enter at most "+counted(exactDigits, "digit")+".")
	}
	return checks
}

func grouped(n int64) string { return message.NewPrinter(language.English).Sprint(n) }

func counted(n int, thing string) string {
	return grouped(int64(n)) + " " + thing + textIf(n != 1, "s")
}

// storedInput is Input for a field of a table that exists.
func (f *field) storedInput() string {
	c := f.stored.column
	if c == nil {
		return ""
	}
	shown := f.expand("@ui.ReadOnlyField($label, row.ID, " + f.Text() + ")")
	if f.stored.isReadOnly {
		return shown
	}
	constant, isConstant := c.Constant()
	template := cmp.Or(f.kind.optional.input, f.kind.required.input)
	input := f.expand(strings.TrimSuffix(template, "$required"))
	hasEmptyDefault := isConstant && constant == ""
	switch {
	case c.Type == catalog.Bool && !f.IsOptional:
		input = f.expand(f.kind.required.input)
	case !f.mayBeEmpty() && (!f.usesDefault() || f.initial() != ""):
		input += ", ui.Required"
	case f.usesDefault() && !f.isChosen() && !hasEmptyDefault:
		input += textIf(!f.mayBeEmpty(), ", ui.Required")
		input += fmt.Sprintf(", ui.Default(row.ID, %q)", cmp.Or(constant, "Automatic"))
	}
	first := f.of.fieldsWhere(func(f *field) bool { return !f.stored.isReadOnly })[0]
	isWide := f.kind.isWide || f == f.of.Title()
	input += textIf(f == first && !f.IsReference(), ", ui.Autofocus") + textIf(isWide, ", ui.Wide") + ")"
	if f.isKey() {
		return "if row.ID == \"\" {\n" + input + "\n} else {\n" + shown + "\n}"
	}
	return input
}

// Text returns the code for what users read of the field in the variable row.
func (f *field) Text() string {
	switch {
	case f.IsReference():
		return f.expand("value.Reference(row.$Field, row.$Name)")
	case f.kind.goType == "string":
		return f.expand("row.$Name")
	}
	return f.expand("value.Format(row.$Name)")
}

// initial returns the code for the value that the field has in the dialog of a new row, or "" if it is empty.
func (f *field) initial() string {
	if f.stored == nil {
		if f.Values == nil || f.IsOptional {
			return ""
		}
		return strconv.Quote(f.Values[0])
	}
	if f.stored.isReadOnly || !f.usesDefault() {
		return ""
	}
	switch constant, isConstant := f.stored.column.Constant(); {
	case isConstant && f.Values != nil:
		return strconv.Quote(constant)
	case isConstant && f.stored.column.Type == catalog.Bool:
		return "new(" + constant + ")"
	}
	return ""
}
