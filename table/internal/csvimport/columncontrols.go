package csvimport

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// Values of the controls of a column. They are stored.
const (
	asWritten = "written"
	asEmpty   = "empty"
	asZero    = "zero"
)

// offeredZones have one place for most rules of clocks, from the west.
var offeredZones = strings.Fields(`UTC Pacific/Honolulu America/Anchorage America/Los_Angeles America/Phoenix America/Denver America/Mexico_City
	America/Chicago America/Bogota America/New_York America/Halifax America/Santiago America/Sao_Paulo Europe/London Africa/Lagos Europe/Berlin
	Africa/Johannesburg Africa/Cairo Europe/Athens Asia/Jerusalem Europe/Istanbul Europe/Moscow Asia/Tehran Asia/Dubai Asia/Karachi Asia/Kolkata
	Asia/Dhaka Asia/Jakarta Asia/Shanghai Asia/Tokyo Australia/Adelaide Australia/Brisbane Australia/Sydney Pacific/Auckland`)

// columnControls say how the cells of a column fill a field.
type columnControls struct {
	numbers, unit, years, dates, zone, words Control

	placeholders []string // about which words asks
}

func (c columnControls) all() []Control {
	return withoutUnneeded(c.numbers, c.unit, c.dates, c.years, c.zone, c.words)
}

// columnControl returns the name of a control in the form.
func columnControl(index int, name string) string {
	return fmt.Sprintf("columns.%d.%s", index, name)
}

func (r reader) columnControls(index int, f importer.Field) (c columnControls) {
	column := r.imp.Columns[index]
	switch c.placeholders = column.Nulls; f.Kind {
	case locale.Number:
		c.numbers, c.unit = r.numbersControl(index), r.unitControl(index, f)
	case locale.Date:
		c.years, c.zone = r.yearsControl(index), r.zoneControl(index, f)
		c.dates = r.datesControl(index, firstYearOf(c.years))
	}
	if f.Kind != locale.Text && len(column.Words) <= maxWords {
		c.placeholders = slices.DeleteFunc(slices.Clone(column.Words), func(word string) bool {
			return f.Kind == locale.YesNo && slices.Contains([]string{"true", "false"}, yesNoForForm(r.into.Locale, word))
		})
	}
	c.words = r.wordsControl(index, f, c.placeholders)
	return c
}

func firstYearOf(years Control) int {
	if years.Name == "" {
		return usualFirstYear
	}
	return whole(years.Value)
}

func (r reader) styleOf(index int, f importer.Field) style {
	c := r.columnControls(index, f)
	s := style{notation: Notation(c.numbers.Value + c.dates.Value), firstYear: firstYearOf(c.years), zone: c.zone.Value, shift: whole(c.unit.Value)}
	s.hasUnit = c.unit.Name != ""
	if c.zone.Name == "" {
		s.zone = asWritten
	}
	switch c.words.Value {
	case asEmpty:
		s.words = c.placeholders
	case asZero:
		s.words, s.placeholder = c.placeholders, "0"
	}
	return s
}

// about returns the control of a column with its name and its question, which has an example from that column.
func (r reader) about(index int, name, label, question, example string) Control {
	return Control{
		Name: columnControl(index, name), Label: r.say(label, "{example}", example),
		Question: r.say(question, "{example}", example, "{column}", r.imp.ColumnName(r.into.Locale, index)),
	}
}

func (r reader) numbersControl(index int) Control {
	clues := r.imp.Columns[index].Numbers
	if len(clues.Unclear) == 0 {
		return Control{}
	}
	notation, isProven := clues.ofNumbers()
	if r.hasNumbersOfExport() {
		notation, isProven = Notation(r.into.Locale.DecimalMark), true
	}
	c := r.about(index, "numbers", textMeaning, textAskMeaning, clues.Unclear[0])
	for _, n := range []Notation{DecimalPoint, DecimalComma} {
		c.Options = append(c.Options, Option{string(n), meaningOfNumber(r.into.Locale, clues.Unclear[0], n), r.say(textNotations[n])})
	}
	c.Value = string(notation)
	return r.answered(c, !isProven)
}

// hasNumbersOfExport reports whether the file begins as an export does, and has no number that an export cannot have, such as 1,200 in English.
func (r reader) hasNumbersOfExport() bool {
	own := r.into.Locale.DecimalMark
	for i, name := range r.imp.Fields {
		clues := r.imp.Columns[i].Numbers
		isForeign := slices.ContainsFunc(clues.Seen, func(n Notation) bool { return string(n) != own }) ||
			slices.ContainsFunc(clues.Unclear, func(cell string) bool { return !strings.Contains(cell, own) })
		if f, _ := findField(r.fields, name); !r.imp.IsExport || isForeign && f.Kind == locale.Number {
			return false
		}
	}
	return true
}

// unitControl is for a head that is not the name of its field, and for percentages. It asks if the column may have another unit than the field.
func (r reader) unitControl(index int, f importer.Field) Control {
	column := r.imp.Columns[index]
	unit, c := unitIn(column.Head, f), r.about(index, "unit", textUnit, textAskPercent, column.Numbers.Percent)
	hasPercent := column.Numbers.Percent != "" && !r.into.CanRead(f.Name, column.Numbers.Percent)
	if f.IsReference || !hasPercent && unit == "" && isNamed(f, column.Head, bare) {
		return Control{}
	}
	example := "12000"
	if hasPercent {
		example = "50"
	} else {
		c.Question = r.say(textAskUnit, "{column}", column.Head, "{label}", f.Label)
	}
	for _, conversion := range conversions {
		number := r.numberForForm(example, f, style{shift: conversion.places})
		if row, err := r.into.Decode(url.Values{f.Name: {number}}); err == nil && !row.IsUnreadable(f.Name) {
			detail := r.say(textStoredAs, "{example}", example, "{value}", r.into.Display(row, f.Name))
			c.Options = append(c.Options, Option{strconv.Itoa(conversion.places), r.say(conversion.text), detail})
		}
	}
	isOwnCurrency := !strings.ContainsFunc(unit, unicode.IsDigit) && r.into.CanRead(f.Name, "1 "+unit)
	c.Value, c.Options = "0", append(c.Options, Option{Value: answerLeave, Label: r.say(textLeaveColumn)})
	return r.answered(c, hasPercent || unit != "" && !isOwnCurrency)
}

// unitIn returns what a head has besides the name of a field: a remark in brackets, a sign, or further words.
func unitIn(head string, f importer.Field) string {
	if isNamed(f, head, caseless) {
		return ""
	}
	sign := strings.TrimFunc(head, func(r rune) bool { return r != '%' && !unicode.Is(unicode.Sc, r) })
	unit := cmp.Or(strings.Trim(remark.FindString(head), " ()[]*:"), sign)
	for _, name := range []string{f.Label, f.Name} {
		if before, after, hasName := strings.Cut(bare(head), bare(name)); hasName && len(bare(name)) > 1 {
			unit = cmp.Or(unit, strings.ToUpper(before+after))
		}
	}
	return unit
}

func (r reader) datesControl(index, firstYear int) Control {
	clues := r.imp.Columns[index].Dates
	example, mayBeginWithYear := clues.ShortYear, yearLast.MatchString(clues.ShortYear)
	if len(clues.Unclear) > 0 {
		example = clues.Unclear[0]
	} else if !mayBeginWithYear {
		return Control{}
	}
	notation, isProven := clues.ofDates()
	c := r.about(index, "dates", textMeaning, textAskMeaning, example)
	for _, n := range []Notation{DayFirst, MonthFirst, YearFirst} {
		meaning := r.meaningOfDate(example, style{notation: n, firstYear: firstYear})
		isRepeated := slices.ContainsFunc(c.Options, func(o Option) bool { return o.Label == meaning })
		if n == YearFirst && (!mayBeginWithYear || meaning == "") || len(clues.Unclear) == 0 && n != notation && n != YearFirst {
			continue
		}
		if meaning == "" || isRepeated {
			meaning = example
		}
		c.Options = append(c.Options, Option{string(n), meaning, r.say(textNotations[n])})
	}
	c.Value = string(notation)
	return r.answered(c, !isProven && len(clues.Unclear) > 0)
}

func (r reader) yearsControl(index int) Control {
	clues := r.imp.Columns[index].Dates
	if clues.ShortYear == "" {
		return Control{}
	}
	c := r.about(index, "years", textYears, textAskYears, clues.ShortYear)
	for _, first := range []int{1900, 1930, usualFirstYear, 2000} {
		label := r.say(textYearRange, "{first}", strconv.Itoa(first), "{last}", strconv.Itoa(first+99))
		c.Options = append(c.Options, Option{Value: strconv.Itoa(first), Label: label})
	}
	c.Value = strconv.Itoa(usualFirstYear)
	return r.answered(c, clues.HasOpenYears)
}

// zoneControl is for times with an offset in a field without a zone. Days at midnight are meant as they are written.
func (r reader) zoneControl(index int, f importer.Field) Control {
	clues := r.imp.Columns[index].Dates
	if clues.Zoned == "" || f.ReadsZone {
		return Control{}
	}
	c := r.about(index, "zone", textZone, textAskZone, clues.Zoned)
	c.Value, c.Options = asWritten, []Option{{Value: asWritten, Label: r.say(textAsWritten)}}
	for _, zone := range offeredZones {
		if zoneNamed(zone) != nil {
			c.Options = append(c.Options, Option{Value: zone, Label: strings.ReplaceAll(zone, "_", " ")})
		}
	}
	return r.answered(c, !f.IsDay || clues.HasTimes)
}

// wordsControl is for cells such as NULL or n/a. In a required field they are errors without a question, apart from a dash for zero.
func (r reader) wordsControl(index int, f importer.Field, words []string) Control {
	isNumber := f.Kind == locale.Number && !f.IsReference
	if len(words) == 0 || f.IsRequired && !isNumber {
		return Control{}
	}
	c := r.about(index, "words", textMeaning, textAskMeaning, r.into.Locale.QuoteAll(words))
	if !f.IsRequired {
		c.Options = append(c.Options, Option{Value: asEmpty, Label: r.say(textNoValue)})
	}
	if isNumber {
		c.Options = append(c.Options, Option{Value: asZero, Label: r.say(textZero)})
	}
	literally := textMistake
	if f.Kind == locale.Text && f.Values == nil {
		literally = textThatText
	}
	c.Value, c.Options = asWritten, append(c.Options, Option{Value: asWritten, Label: r.say(literally)})
	hasDash := slices.ContainsFunc(words, func(word string) bool { return strings.Trim(word, "-–— ") == "" })
	return r.answered(c, !f.IsRequired || hasDash)
}

// Remark returns what the user should know about the column at an index and no control says: why it is left out, or how it is read.
func (imp Import) Remark(index int, into *importer.Importer, fields []importer.Field) string {
	column, l := imp.Columns[index], into.Locale
	isSame := func(name string) bool { return caseless(name) == caseless(column.Head) }
	f, isMatched := findField(imp.withKeys(fields), imp.Fields[index])
	switch {
	case index == imp.MarkColumn():
		return l.Say(textMarks)
	case f.HasKeys:
		return l.Say(textReadAsKeys)
	case isMatched && f.IsDay && column.Dates.HasTimes:
		return l.Say(textWithoutTimes)
	case isMatched && f.Kind == locale.Date:
		return column.Dates.remark(l)
	case isMatched && f.Kind == locale.Number:
		return column.Numbers.remark(l)
	case isMatched, column.Head == "":
		return ""
	case len(slices.DeleteFunc(slices.Clone(imp.Columns), func(c Column) bool { return !isSame(c.Head) })) > 1:
		return l.Say(textSameHead)
	case slices.ContainsFunc(into.Exported(), isSame) && !slices.ContainsFunc(fields, func(f importer.Field) bool { return isSame(f.Label) }):
		return l.Say(textOnlyExported)
	}
	return ""
}

// remark names the notation of a column whose cells are all clear.
func (c Clues) remark(l *locale.Locale) string {
	switch {
	case len(c.Unclear) > 0 || len(c.Seen) == 0 || yearLast.MatchString(c.ShortYear):
		return ""
	case len(c.Seen) > 1:
		return l.Say(textMixedNotations)
	}
	return l.Say(textNotations[c.Seen[0]])
}
