package ui

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/bojanz/currency"
)

// notation is how Language writes numbers and amounts. It is read once from samples of package currency, which has the data of Unicode
// CLDR. Calling that package for each cell of a list would be slow.
type notation struct {
	groupMark, decimalMark string
	groupSize              int       // of all groups but the last one: 2 in 12,34,567
	positive, negative     [2]string // what stands before and after the digits of an amount
}

var (
	local = readNotation()
	// sampleParts matches -$123,456,789.50. Its groups are -$, the comma, 456, the point, and what follows the digits.
	sampleParts = regexp.MustCompile(`^(\PN*).*(\PN)(\pN+)\PN\pN{3}(\PN)\pN+(\PN*)$`)
)

func readNotation() notation {
	positive, negative := formatSample("123456789.5"), formatSample("-123456789.5")
	return notation{
		groupMark:   positive[2],
		groupSize:   utf8.RuneCountInString(positive[3]),
		decimalMark: positive[4],
		positive:    [2]string{positive[1], positive[5]},
		negative:    [2]string{negative[1], negative[5]},
	}
}

func formatSample(number string) []string {
	amount, err := currency.NewAmount(number, CurrencyCode)
	if err != nil {
		panic("ui.CurrencyCode must be like USD or EUR: " + err.Error())
	}
	formatter := currency.NewFormatter(currency.NewLocale(Language))
	formatter.SymbolMap[CurrencyCode] = Currency
	sample := strings.Join(strings.Fields(formatter.Format(amount)), " ") // with ordinary spaces, as users and tests type them
	return sampleParts.FindStringSubmatch(sample)
}

func currencySymbol() string {
	symbol, _ := currency.GetSymbol(CurrencyCode, currency.NewLocale(Language))
	return symbol
}

// NumberMarks returns what separates thousands in Language, and what begins the decimals.
func NumberMarks() (group, decimal string) {
	return local.groupMark, local.decimalMark
}

// LocalNumber writes a number such as -1234.5 as Language does: -1,234.5 or -1.234,5.
func LocalNumber(number string) string {
	whole, fraction, hasFraction := strings.Cut(number, ".")
	for i := len(whole) - 3; i > 0 && whole[i-1] != '-' && whole[i-1] != '+'; i -= local.groupSize {
		whole = whole[:i] + local.groupMark + whole[i:]
	}
	if hasFraction {
		return whole + local.decimalMark + fraction
	}
	return whole
}

// LocalAmount is LocalNumber with the Currency: -$1,234.50 or -1.234,50 €.
func LocalAmount(number string) string {
	around := local.positive
	number, isNegative := strings.CutPrefix(number, "-")
	if isNegative {
		around = local.negative
	}
	return around[0] + LocalNumber(number) + around[1]
}

func isCurrencyLast() bool {
	return strings.Contains(local.positive[1], Currency)
}
