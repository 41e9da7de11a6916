package generate

// A field of the type sum has no column and no input. Package table computes it from the lines of its row.

import (
	"fmt"
	"slices"
	"strings"
)

// formula is what a sum adds up.
type formula struct {
	slice   name
	factors []name
}

// argument returns the formula as a record and the tag sum have it. The receiver may be nil.
func (s *formula) argument() string {
	if s == nil {
		return ""
	}
	return string(s.slice) + "." + strings.Join(each(s.factors, func(n name) string { return string(n) }), "*")
}

// IsSum reports whether the field adds up the lines of its row.
func (f *field) IsSum() bool { return f.formula != nil }

// Sums returns the fields of the type sum.
func (r *resource) Sums() []*field { return r.fieldsWhere((*field).IsSum) }

// parseFormula reads lines.quantity*price. Each factor can have the name of the lines before it.
func (f *field) parseFormula(typed string) error {
	wrong := fmt.Errorf("a sum adds up a number of each line, or a product of them: write it like '%s:sum:lines.quantity*price'", f.Name)
	f.formula, f.IsOptional = new(formula), false
	for factor := range strings.SplitSeq(typed, "*") {
		if typedSlice, rest, hasSlice := strings.Cut(factor, "."); hasSlice {
			slice, err := parseName(strings.TrimSpace(typedSlice))
			if err != nil || f.formula.slice != "" && f.formula.slice != slice {
				return wrong
			}
			f.formula.slice, factor = slice, rest
		}
		parsed, err := parseName(strings.TrimSpace(factor))
		if err != nil || f.formula.slice == "" || strings.ContainsAny(factor, "+-/") {
			return wrong
		}
		f.formula.factors = append(f.formula.factors, parsed)
	}
	return nil
}

// resolveFormula gives a sum the type of its factors: an amount if one is, or else a float if one is.
func (f *field) resolveFormula() error {
	var types []string
	for _, factor := range f.formula.factors {
		all := f.of.allFields()
		i := slices.IndexFunc(all, func(other *field) bool { return other.of.Slice == f.formula.slice && other.Name == factor })
		if i < 0 || !slices.Contains([]string{"int", "float", "money"}, all[i].kind.name) {
			return fmt.Errorf("a sum adds up the row's own lines, and %s has no field %s.%s of the type int, float or money", f.of.Many, f.formula.slice, factor)
		}
		if all[i].kind.name == "money" && slices.Contains(types, "money") {
			return fmt.Errorf("an amount times an amount is no amount: give %s.%s the type int or float", f.formula.slice, factor)
		}
		all[i].isSummed, types = true, append(types, all[i].kind.name)
	}
	for _, kindName := range []string{"int", "float", "money"} {
		if slices.Contains(types, kindName) {
			f.kind.goType = kindNamed(kindName).goType
		}
	}
	return nil
}

func (f *field) sumDeclaration() string {
	return declare(f.Name, f.kind.goType, "-", fmt.Sprintf(`sum:%q %s form:"server"`, f.formula.argument(), f.shownTags()))
}
