package form

import (
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// marks is the tag number of a field. It decides what 1.234 and 1,234 mean.
type marks string

const (
	localMarks marks = "local"
	pointMarks marks = "point"
)

func marksOf(tag reflect.StructTag) marks { return marks(tag.Get("number")) }

// numberStyle is what is known about how a field's numbers are written.
type numberStyle struct {
	marks    marks
	language string
	isTyped  bool // by a person who may use a decimal comma, see decoder.isTyped
}

// TypedMark returns the mark with which a form records that its visitor types the numbers of a field, in any row. Without it, the point
// in 1.234 begins decimals, because an input of the type number sends that in every language. It returns false unless the field is read as
// a number that can have decimals, and its tag does not demand a point for them.
func (s *Schema) TypedMark(name string) (Mark, bool) {
	p, steps, ok := s.find(name)
	if !ok || p.Nested != nil || p.Row != nil || marksOf(p.Tag) == pointMarks {
		return "", false
	}
	typ := member.Indirect(p.element())
	if member.DecodesItself(typ) || typ != numberType && typ != durationType && !reflect.Zero(typ).CanFloat() {
		return "", false
	}
	return MarkOf(patternOf(name, steps), "typed"), true
}

// IsLikeThousands reports whether a text has three decimals that could also be a group of thousands.
func IsLikeThousands(text string) bool { return likeThousands.MatchString(text) }

// isTyped reports whether the form has the TypedMark of a field, and the language of the page or the browser has a decimal comma.
func (d *decoder) isTyped(name string) bool {
	if d.shown == "" || DecimalMark(d.Language) != ',' && DecimalMark(d.Browser) != ',' {
		return false
	}
	typed, ok := d.schema.TypedMark(name)
	if !ok {
		return false
	}
	if d.marks == nil {
		d.marks = map[Mark]bool{}
		for mark := range ParseShown(d.shown).Fields.All() {
			d.marks[mark] = true
		}
	}
	return d.marks[typed]
}

// role is the meaning of a point or a comma in a number.
type role int

const (
	unknownRole role = iota
	beginsDecimals
	separatesGroups
)

// roleOf returns the meaning of the only mark in a number such as 1.234. whole is true for a field that takes no decimals.
func (s numberStyle) roleOf(mark byte, whole bool) role {
	decimal := DecimalMark(s.language)
	declared := s.marks == pointMarks || s.marks == localMarks && decimal != 0
	// The visitor may follow the page or their own habit. And without a tag, a template may have written the point.
	if s.isTyped && (decimal != ',' || !declared && mark == '.') {
		return unknownRole
	}
	if s.marks == pointMarks || !declared && mark == '.' {
		decimal = '.'
	}
	switch {
	case decimal == 0, mark == decimal && whole && !declared:
		return unknownRole
	case mark == decimal:
		return beginsDecimals
	}
	return separatesGroups
}

// localize replaces the point in a number with the decimal mark of the style.
func (s numberStyle) localize(number string) string {
	if s.marks == pointMarks || DecimalMark(s.language) != ',' {
		return number
	}
	return strings.ReplaceAll(number, ".", ",")
}

// DecimalMark returns the mark that begins decimals in the language of a BCP 47 tag, or 0 if it is not known.
func DecimalMark(tag string) byte {
	language, rest, _ := strings.Cut(strings.ToLower(strings.ReplaceAll(tag, "_", "-")), "-")
	region, rest, _ := strings.Cut(rest, "-")
	if len(region) == 4 { // a script, as in sr-Latn-RS
		region, _, _ = strings.Cut(rest, "-")
	}
	if mark, ok := decimalMarks[language+"-"+region]; ok {
		return mark
	}
	return decimalMarks[language]
}

// decimalMarks has the decimal marks of Unicode CLDR 48 for Latin digits, by language and by the regions that differ from their language.
// English in a region that writes a comma has none, because visitors there use both.
var decimalMarks = func() map[string]byte {
	all := map[string]byte{}
	for mark, tags := range map[byte]string{
		',': `af az be bg br bs ca cs cv da de el eo es et eu ff fi fo fr fy gl hr hu hy ia id ie is it jv ka kk kl ku ky lb ln lo lt lu lv
			mk nb nl nn no oc os pl ps pt rm rn ro ru rw sc se sg sk sl sq sr su sv tg tk tr tt uk uz vi wo
			ar-dz ar-lb ar-ly ar-ma ar-mr ar-tn ms-bn ms-id sw-cd`,
		'.': `ak am ar as ba bm bn bo ce cy dz ee en fa fil ga gd gu gv ha he hi ig ii ja ki km kn ko ks kw lg mg mi ml mn mr ms mt my nd ne
			om or pa qu sa sd si sn so st sw ta te th ti tn to ug ur xh yi yo zh zu
			de-ch de-li it-ch es-419 es-br es-bz es-cu es-do es-gt es-hn es-mx es-ni es-pa es-pe es-pr es-sv es-us`,
		0: `en-at en-be en-cz en-de en-dk en-ee en-es en-fi en-fr en-ge en-hu en-id en-it en-lt en-lv en-nl en-no en-pl en-pt en-ro en-se
			en-si en-sk en-ua en-za`,
	} {
		for tag := range strings.FieldsSeq(tags) {
			all[tag] = mark
		}
	}
	return all
}()
