package generate

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// expand replaces the placeholders in a piece of a kind's code. The comments show the field category of the products.
func (f *field) expand(piece string) string {
	return os.Expand(piece, func(placeholder string) string {
		switch placeholder {
		case "variable": // category, and lineCategory in a line
			if f.of.parent != nil {
				return f.of.OfLine(f.Name.Exported())
			}
			return f.Name.Local()
		case "words": // category
			return f.Name.Words()
		case "Name": // Category
			return f.Name.Exported()
		case "column": // category_id
			return string(f.Column())
		case "Field": // CategoryID
			return f.goName()
		case "target": // categories
			return string(f.Target.Table)
		case "values": // statusValues
			return f.Variable()
		case "name": // category
			return string(f.Name)
		case "head": // "Category", "category"
			return f.Head()
		case "label": // "Category"
			return strconv.Quote(f.Label())
		case "input": // "Category", "category_id"
			if f.of.parent != nil {
				return fmt.Sprintf("%q, line.Name(%q)", f.Label(), f.Column())
			}
			return fmt.Sprintf("%q, %q", f.Label(), f.Column())
		case "required":
			return textIf(!f.IsOptional, ", ui.Required")
		case "checked": // what a select or a checkbox sends
			return cmp.Or(textIf(f.IsOptional, "true"), "on")
		case "first":
			return f.Values[0]
		case "second":
			return f.Values[1]
		case "positions":
			return f.positions()
		case "hour": // an end comes after its start
			return fmt.Sprintf("%02d", min(9+slices.Index(f.of.Fields, f), 23))
		}
		panic("generate: a kind has the unknown placeholder $" + placeholder)
	})
}

func textIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// positions returns the part of a CASE that numbers the values of an enum.
func (f *field) positions() string {
	var cases []string
	for i, value := range f.Values {
		cases = append(cases, fmt.Sprintf("WHEN '%s' THEN %d", value, i+1))
	}
	return strings.Join(cases, " ")
}

// code returns the pieces for a required or an optional field. An optional one never gets the check of a required one.
func (f *field) code() code {
	required, optional := f.kind.required, f.kind.optional
	switch {
	case !f.IsOptional && f.isPointer():
		return code{`in.$Field != nil, "missing", "Enter a number."`, required.cell, optional.input + "$required"}
	case !f.IsOptional:
		return required
	}
	return code{optional.check, cmp.Or(optional.cell, required.cell), cmp.Or(optional.input, required.input)}
}

// Declaration returns the field of the struct. A reference has a second one for the label of its row, and a file for its edit.
func (f *field) Declaration() string {
	switch {
	case f.stored != nil:
		return f.storedDeclaration()
	case f.IsTags():
		return f.tagsDeclaration()
	case f.IsSum():
		return f.sumDeclaration()
	}
	shown := f.shownTags()
	if !f.IsReference() {
		goType := textIf(f.isPointer(), "*") + f.kind.goType
		declaration := declare(f.Name, goType, string(f.Name), shown+" "+f.kind.tags+f.upload.tags())
		if f.IsFile() {
			declaration += "\n" + declare(f.editName(), "table.FileEdit", "-", "")
		}
		return declaration
	}
	t := f.Target
	idTags := fieldtag(textIf(f.IsOptional || f.IsAdded, "null"), textIf(f.IsFilter(), "filter")) + fmt.Sprintf(" label:%q", f.Label())
	return declare(f.Column(), f.kind.goType, string(f.Column()), idTags) + "\n" +
		declare(f.Name, t.optionalLabelType(), "-", shown+` form:"server"`) +
		textIf(f.hasSeenField(), "\n"+declare(f.seenName(), "string", string(f.Name)+"_row.id", `form:"server"`)+` // "" if the viewer cannot see that row`)
}

func declare(field name, goType, db, tags string) string {
	tags = strings.TrimSpace(fmt.Sprintf("json:%q db:%q %s", field, db, strings.TrimSpace(tags)))
	return fmt.Sprintf("%s %s `%s`", field.Exported(), goType, tags)
}

// fieldtag returns that tag with the words that are not "", or "" if there are none.
func fieldtag(words ...string) string {
	joined := joinWords(words...)
	return textIf(joined != "", fmt.Sprintf("fieldtag:%q", joined))
}

// shownTags returns the tags of the struct's field that users see.
func (f *field) shownTags() string {
	return fieldtag(f.fieldtags()) + textIf(f.Name.hasInitialism(), fmt.Sprintf(" label:%q", f.Label()))
}

func (f *field) fieldtags() string {
	isTitle := f == f.of.Title()
	words := strings.Fields(textIf(isTitle, "title ") + strings.ReplaceAll(f.kind.fieldtags, ",", " "))
	if f.of.parent != nil || f.IsFile() { // no list searches, sorts or exports it
		return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "search" }), ",")
	}
	if isTitle && !f.isSearched() || f.HasChoices() {
		words = append(words, "search")
	}
	if f.IsSorted() {
		words = append(words, "sort")
	}
	if f.IsFilter() && !f.HasChoices() {
		words = append(words, "filter")
	}
	return strings.Join(append(words, "export"), ",")
}

// Check returns the arguments of Problems.Check that follow the field's name, or "".
func (f *field) Check() string { return f.expand(f.code().check) }

// Checks is Check for a field that can have several.
func (f *field) Checks() []string {
	switch {
	case f.stored != nil:
		return f.storedChecks()
	case f.Check() == "":
		return nil
	}
	return []string{f.Check()}
}

// Head returns the label and the sort of the field's column in the list.
func (f *field) Head() string {
	return fmt.Sprintf("%q, %q", f.Label(), textIf(f.IsSorted(), string(f.Name)))
}

// Cell returns the field's column in the list, or "".
func (f *field) Cell() string {
	if f.stored != nil && f.stored.isUnlisted {
		return textIf(f.code().cell != "", "if c.IsFacts {\n"+f.expand(f.code().cell)+"\n}")
	}
	if f.hasSeenField() {
		return f.expand(`@c.Reference($label, "$name", row.$Field, ` + f.SeenLabel() + ")")
	}
	return f.expand(cmp.Or(f.code().cell, textIf(f.of.parent != nil, "@c.Text($head, row.$Name)")))
}

// Input returns the field's control in the dialog.
func (f *field) Input() string {
	if f.stored != nil {
		return f.storedInput()
	}
	isFirst := f.of.parent == nil && f == f.of.Inputs()[0]
	return f.expand(f.code().input) + textIf(isFirst && !f.IsTags(), ", ui.Autofocus") + textIf(f.kind.isWide, ", ui.Wide") +
		textIf(f.isSummed, ", ui.Summed") + ")"
}

// Variable returns the name of the values of an enum.
func (f *field) Variable() string { return f.expand("${variable}Values") }
