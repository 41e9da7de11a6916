package rows

// A field with the tag sum adds up the lines of its row. SQL computes it for lists, and Go for a row that is not stored yet. Both round
// each line, so they have the same result.

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/decimal"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	// maxSum keeps a sum exact in a float, and within the integers of the databases. One row beyond those would break its list.
	maxSum = 999_999_999_999_999
	// sumDecimals is where a product of floats is cut, so that 0.29 × 50 is 14.5, and not a little less.
	sumDecimals = 6
	// maxFloatAmount is the amount of a line up to which the error of that product stays behind sumDecimals. Larger ones need decimals,
	// which are slow on SQLite.
	maxFloatAmount = 100_000_000
)

var textSumTooLarge = texts.New("With this, “{field}” would exceed {limit}.")

// sumField is a column that adds up the product of some cells of each line.
type sumField struct {
	Column
	lines   linesField
	factors []Column
}

// findSums adds a column for each field with the tag sum.
func (t *Table) findSums() error {
	for _, field := range reflect.VisibleFields(t.def.Row) {
		formula, isSum := field.Tag.Lookup("sum")
		if !isSum {
			continue
		}
		s, err := t.parseSum(newColumn(field), formula)
		if err != nil {
			return fmt.Errorf("the field %s has the tag sum:%q: %w", field.Name, formula, err)
		}
		s.DB = s.selectSum(t)
		if err := t.addColumn(s.Column); err != nil {
			return err
		}
		t.sums = append(t.sums, s)
	}
	return nil
}

func (t *Table) parseSum(c Column, formula string) (sumField, error) {
	slice, product, _ := strings.Cut(strings.ReplaceAll(formula, " ", ""), ".")
	i := slices.IndexFunc(t.lines, func(lines linesField) bool { return lines.Name == slice })
	switch {
	case c.DB != "-" || !isNumber(c.Field.Type):
		return sumField{}, errors.New(`it must be a number with the tag db:"-"`)
	case i < 0:
		return sumField{}, errors.New(`it must begin with a name in Def.Lines, as in "lines.quantity*price"`)
	}
	s := sumField{Column: c, lines: t.lines[i]}
	for name := range strings.SplitSeq(product, "*") {
		factor, ok := s.lines.table.Column(strings.TrimPrefix(name, slice+"."))
		if !ok || factor.IsExpression || !isNumber(factor.ValueType()) {
			return sumField{}, fmt.Errorf("a line stores no number with the name %q in JSON; for more than a product, write SQL into the tag db", name)
		}
		s.factors = append(s.factors, factor)
	}
	return s, nil
}

func isNumber(t reflect.Type) bool {
	return t.Kind() == reflect.Int64 || t.Kind() == reflect.Int || t.Kind() == reflect.Float64
}

func (s sumField) isFloat() bool { return s.Field.Type.Kind() == reflect.Float64 }

func (s sumField) hasFloatFactor() bool {
	return slices.ContainsFunc(s.factors, func(c Column) bool { return c.ValueType().Kind() == reflect.Float64 })
}

// selectSum returns the column's subquery. PostgreSQL rounds a half away from zero only if it is numeric, as SQLite and Go do.
func (s sumField) selectSum(t *Table) string {
	var factors []string
	for _, c := range s.factors {
		factors = append(factors, c.SQL("summed"))
	}
	factors[0] = "CAST(" + factors[0] + " AS numeric)"
	product := strings.Join(factors, " * ")
	sum := "CAST(coalesce(sum(" + product + "), 0) AS bigint)"
	if s.isFloat() {
		sum = fmt.Sprintf("CAST(round(CAST(coalesce(sum(%s), 0) AS numeric), %d) AS double precision)", product, sumDecimals)
	} else if s.hasFloatFactor() {
		amount := fmt.Sprintf("CASE WHEN abs(%[1]s) < %[2]d THEN round(round(CAST(%[1]s AS numeric), %[3]d)) ELSE %[4]s END",
			product, maxFloatAmount, sumDecimals, decimal.RoundedProductSQL(factors))
		sum = "CAST(coalesce(sum(" + amount + "), 0) AS bigint)"
	}
	lines := s.lines.table.def
	condition := "summed." + statement.Quote(lines.ParentColumn) + " = " + t.id.SQL(t.def.Alias)
	if t.scopeColumn != "" {
		condition += " AND " + t.sameScope("summed")
	}
	return "(SELECT " + sum + " FROM " + statement.Quote(lines.Name) + " AS summed WHERE " + condition + ")"
}

// of returns the sum for a row. If that is too large, it returns zero, and the position of the line that makes it so. Otherwise that is -1.
func (s sumField) of(row any) (sum reflect.Value, tooLarge int) {
	var total float64
	for i, line := range slices.Collect(pointersTo(s.lines.In(row))) {
		amount := s.amountOf(line)
		if total += amount; !(math.Abs(amount) <= maxSum && math.Abs(total) <= maxSum) {
			return reflect.Zero(s.Field.Type), i
		}
	}
	return reflect.ValueOf(withoutNoise(total)).Convert(s.Field.Type), -1
}

// amountOf returns 0 for a line with an empty factor.
func (s sumField) amountOf(line any) float64 {
	amount, factors := 1.0, make([]float64, 0, len(s.factors))
	for _, c := range s.factors {
		factor := reflect.Indirect(c.In(line))
		if !factor.IsValid() {
			return 0
		}
		factors = append(factors, factor.Convert(reflect.TypeFor[float64]()).Float())
		amount *= factors[len(factors)-1]
	}
	switch size := math.Abs(amount); {
	case s.isFloat():
		return amount
	case maxFloatAmount <= size && size <= maxSum:
		return decimal.RoundedProduct(factors)
	}
	return math.Round(withoutNoise(amount))
}

func withoutNoise(number float64) float64 {
	whole, fraction := math.Modf(number)
	scale := math.Pow10(sumDecimals)
	if math.Abs(number) < maxSum/scale {
		return math.Round(number*scale)/scale + 0 // the addition removes the sign of a zero
	}
	return whole + math.Round(fraction*scale)/scale
}

// addUp sets the sums of a row.
func (t *Table) addUp(row any) {
	for _, s := range t.sums {
		sum, _ := s.of(row) // checkSums refuses one that is too large
		s.In(row).Set(sum)
	}
}

// checkSums refuses a row with a sum that is too large, at the last factor of the line that makes it so.
func (t *Table) checkSums(row any) error {
	for _, s := range t.sums {
		if _, line := s.of(row); line >= 0 {
			field := fmt.Sprintf("%s.%d.%s", s.lines.Name, line, s.factors[len(s.factors)-1].Name)
			return actors.RejectField(field, "too_large", t.describeLimit(s))
		}
	}
	return nil
}

func (t *Table) describeLimit(s sumField) string {
	limit := reflect.ValueOf(int64(maxSum)).Convert(s.Field.Type).Interface()
	return t.locale.Say(textSumTooLarge, "{field}", t.LabelOf(s.Column), "{limit}", t.locale.Display(limit))
}

// DisplaySum returns a sum of a row's lines as pages show it, or "" if it is too large. It panics if no sum has the name in JSON.
func (t *Table) DisplaySum(row any, name string) string {
	i := slices.IndexFunc(t.sums, func(s sumField) bool { return s.Name == name })
	if i < 0 {
		panic(fmt.Sprintf("table %s: no field with the tag sum has the name %q in JSON", t.def.Name, name))
	}
	sum, tooLarge := t.sums[i].of(row)
	if tooLarge >= 0 {
		return ""
	}
	return t.locale.Display(sum.Interface())
}
