package value

import (
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/bojanz/currency"
	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
	"golang.org/x/text/width"

	"example.com/myapp/internal/ui"
)

// Money is an amount in cents.
type Money int64

// storedDecimals does not follow the currency, so that a stored 1250 always means 12.50. For a currency with thousandths, such as KWD,
// set it to 3, and multiply the stored amounts by 10 in a migration.
const storedDecimals = 2

// maxDigits limits the digits before the decimal point, so that the cents fit into 64 bits.
const maxDigits = 15

var (
	currencyDecimals, _ = currency.GetDigits(ui.CurrencyCode)
	symbolAbroad, _     = currency.GetSymbol(ui.CurrencyCode, currency.NewLocale("en-001")) // US$

	ownCurrency = `(?i:` + ui.CurrencyCode + `|` + regexp.QuoteMeta(symbolAbroad) + `|` + regexp.QuoteMeta(foldAmount(ui.Currency)) + `)`
	hasCurrency = regexp.MustCompile(ownCurrency)
	// withCurrency matches any line. Its groups are all but the currency at each side: the sign, the number and a closing parenthesis.
	withCurrency = regexp.MustCompile(`^([-+(]?) ?(?:` + ownCurrency + ` ?)*(.*?)(?: ?` + ownCurrency + `)* ?(\)?)$`)
	// parentheses are the minus of accountants.
	parentheses = regexp.MustCompile(`^\((.*)\)$`)
	// dashForCents matches the end of 12,- and of 12.--.
	dashForCents = regexp.MustCompile(`(\d[.,]) ?--?$`)
	// pointAfterLetter matches kr.50, whose point can belong to the currency or to the number.
	pointAfterLetter = regexp.MustCompile(`\pL\.\d`)
	// likeThousands matches 1.500, which is more than a thousand in other countries.
	likeThousands = regexp.MustCompile(`^-?[1-9]\d{0,2}\.\d{3}$`)
)

var (
	errAmbiguous = actors.Reject("ambiguous", "it could mean two amounts. Write it like 1234 or 1.23.")
	errTooHigh   = actors.Reject("too_high", fmt.Sprintf("it has more than %d digits before its decimals.", maxDigits))
)

// UnmarshalForm reads an amount as people type it in a language.
func (m *Money) UnmarshalForm(text, language string) error {
	amount, err := readAmount(text, language)
	if err != nil {
		return err
	}
	if whole, _, _ := strings.Cut(strings.TrimPrefix(amount.decimal(), "-"), "."); len(whole) > maxDigits {
		return errTooHigh
	}
	*m = amount
	return nil
}

// MarshalForm returns the number for a field, which shows it with the decimal mark of the page's language.
func (m Money) MarshalForm() any {
	return json.Number(m.shown())
}

// UnmarshalText reads an amount in JSON, where it has no language.
func (m *Money) UnmarshalText(text []byte) (err error) {
	*m, err = readAmount(string(text), "")
	return err
}

// MarshalText writes the amount for JSON: 1234.50.
func (m Money) MarshalText() ([]byte, error) {
	return []byte(m.decimal()), nil
}

// Display implements table.Value.
func (m Money) Display() string {
	return ui.LocalAmount(m.shown())
}

// Cell implements table.Value.
func (m Money) Cell() (string, table.CellKind) {
	return m.shown(), table.NumberCell
}

// Stored implements table.Value. It returns 1250 for $12.50.
func (Money) Stored(search string) string {
	amount, err := readAmount(search, ui.Language)
	if err != nil {
		return ""
	}
	return strconv.FormatInt(int64(amount), 10)
}

func (m Money) decimal() string {
	signed := fmt.Sprintf("%+0*d", storedDecimals+2, int64(m))
	point := len(signed) - storedDecimals
	return strings.TrimPrefix(signed[:point], "+") + "." + signed[point:]
}

// shown is decimal without the zeros that the currency does not have, as in ¥1200. It never rounds.
func (m Money) shown() string {
	extraZeros := strings.Repeat("0", max(0, storedDecimals-int(currencyDecimals)))
	return strings.TrimSuffix(strings.TrimSuffix(m.decimal(), extraZeros), ".")
}

// readAmount removes what only amounts have, and lets the library read the number.
func readAmount(typed, language string) (Money, error) {
	typed = foldAmount(typed)
	text := withCurrency.ReplaceAllString(typed, "$1$2$3")
	text = parentheses.ReplaceAllString(text, "-$1")
	text = dashForCents.ReplaceAllString(text, "${1}00")
	number, ok := readNumber(text, language)
	if !ok {
		return 0, whyNoAmount(text)
	}
	whole, fraction, _ := strings.Cut(number, ".")
	if pointAfterLetter.MatchString(typed) || len(fraction) > storedDecimals && likeThousands.MatchString(number) {
		return 0, errAmbiguous
	}
	fraction = strings.TrimRight(fraction, "0")
	if len(fraction) > storedDecimals {
		return 0, actors.Reject("too_precise", fmt.Sprintf("it has more than %d decimals.", storedDecimals))
	}
	cents, err := strconv.ParseInt(whole+fraction+strings.Repeat("0", storedDecimals-len(fraction)), 10, 64)
	if err != nil {
		return 0, errTooHigh
	}
	return Money(cents), nil
}

// readNumber returns a number like -1234.50. It refuses an exponent, because a spreadsheet that shows 1.23E+11 has dropped digits.
func readNumber(text, language string) (string, bool) {
	type field struct {
		Number json.Number `json:"number" number:"local"`
	}
	in, problems, err := web.Decode[field](url.Values{"number": {text}}, web.DecodeOptions{Language: language})
	return string(in.Number), err == nil && len(problems) == 0 && !strings.ContainsAny(text, "eE")
}

// foldAmount leaves one spelling of each space, dash and sign. It does not call simplify, which would turn 12² into 122.
func foldAmount(text string) string {
	return Line(strings.Map(func(r rune) rune {
		if r == '−' || unicode.Is(unicode.Pd, r) {
			return '-'
		}
		return dropFormat(r)
	}, width.Fold.String(text)))
}

func whyNoAmount(text string) error {
	_, needsLanguage := readNumber(text, "en")
	rest := hasCurrency.ReplaceAllString(text, "")
	words := strings.FieldsFunc(strings.ToUpper(rest), func(r rune) bool { return !unicode.IsLetter(r) })
	hasSymbol := strings.ContainsFunc(rest, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
	switch {
	case needsLanguage:
		return errAmbiguous
	case !strings.ContainsFunc(text, unicode.IsDigit):
		return actors.Reject("not_money", "it has no digits.")
	case hasSymbol, slices.ContainsFunc(words, currency.IsValid):
		return actors.Reject("other_currency", "it is in another currency.")
	case len(words) > 0:
		return actors.Reject("not_money", "it has letters. Enter only the amount.")
	case strings.ContainsAny(strings.TrimPrefix(text, "-"), "-+"):
		return actors.Reject("not_money", "it can have only one plus or minus, before the number.")
	case rest != text:
		return actors.Reject("not_money", "the currency must stand before or after the number.")
	case strings.Trim(text, "-0123456789.,'’ ") != "":
		return actors.Reject("not_money", "it has a character that is no part of an amount.")
	}
	return actors.Reject("not_money", "a point, a comma or a space is in the wrong place.")
}
