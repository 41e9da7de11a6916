package value

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"golang.org/x/text/unicode/norm"

	"example.com/myapp/internal/ui"
)

// Money is an amount in cents.
type Money int64

// maxDigits limits the digits before the decimal point, so that the cents fit into 64 bits.
const maxDigits = 15

var (
	// amount matches 12, 12.5, 12,50, .99, 1,234.50 and 1 234,50. Its groups are the sign, the whole part and the cents.
	amount = regexp.MustCompile(`^([-+]?) *(\d*|[1-9]\d{0,2}(?:(?:,\d{3})+|(?:\.\d{3})+|(?:[ '’]\d{3})+))(?:[.,](\d{0,2}))?$`)
	// ambiguousAmount matches 1,234 and 1.234, which are about one in some countries, and more than a thousand in others. It also matches
	// 1,200,00, which has either a wrong mark or a digit too few.
	ambiguousAmount = regexp.MustCompile(`^[-+]? *[1-9]\d{0,2}[.,]\d{3}$|(?:,.*,|\..*\.)\d{0,2}$`)
	nonDigit        = regexp.MustCompile(`\D`)
)

// UnmarshalText reads an amount as people type it.
func (m *Money) UnmarshalText(text []byte) error {
	typed := strings.NewReplacer(ui.Currency, "", "−", "-").Replace(norm.NFKC.String(string(text)))
	typed = strings.TrimSpace(typed)
	if ambiguousAmount.MatchString(typed) {
		return actors.Reject("ambiguous", "it could mean two amounts. Write it like 1234 or 1.23.")
	}
	parts := amount.FindStringSubmatch(typed)
	if parts == nil || parts[2]+parts[3] == "" {
		return actors.Reject("not_money", "write it like 12.50.")
	}
	sign, whole, fraction := parts[1], nonDigit.ReplaceAllString(parts[2], ""), parts[3]
	if len(whole) > maxDigits {
		return actors.Reject("too_high", fmt.Sprintf("it has %d digits before the point, and the limit is %d.", len(whole), maxDigits))
	}
	cents, err := strconv.ParseInt(sign+whole+(fraction + "00")[:2], 10, 64)
	*m = Money(cents)
	return err
}

// MarshalText writes the amount for a field: 1234.50.
func (m Money) MarshalText() ([]byte, error) {
	return []byte(m.decimal()), nil
}

func (m Money) decimal() string {
	if m < 0 {
		return fmt.Sprintf("-%d.%02d", -(m / 100), -(m % 100))
	}
	return fmt.Sprintf("%d.%02d", m/100, m%100)
}
