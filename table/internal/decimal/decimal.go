// Package decimal multiplies numbers as PostgreSQL's type numeric does, in Go and on SQLite. A product of floats can be a cent off.
package decimal

import (
	"database/sql/driver"
	"fmt"
	"math/big"
	"strconv"

	"modernc.org/sqlite"
)

// RoundedProduct multiplies finite numbers exactly, and rounds a half away from zero.
func RoundedProduct(factors []float64) float64 {
	product := big.NewRat(1, 1)
	for _, factor := range factors {
		exact, _ := parse(factor)
		product.Mul(product, exact)
	}
	return round(product)
}

// RoundedProductSQL is RoundedProduct as SQL for both databases. Its two functions are PostgreSQL's own, and init gives them to SQLite.
func RoundedProductSQL(factors []string) string {
	product := "1"
	for _, factor := range factors {
		product = "numeric_mul(" + product + ", CAST(" + factor + " AS numeric))"
	}
	return "int8(" + product + ")"
}

func init() {
	sqlite.MustRegisterDeterministicScalarFunction("numeric_mul", 2, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		a, hasA := parse(args[0])
		b, hasB := parse(args[1])
		if !hasA || !hasB {
			return nil, nil
		}
		return a.Mul(a, b).String(), nil
	})
	sqlite.MustRegisterDeterministicScalarFunction("int8", 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		if number, ok := parse(args[0]); ok {
			return round(number), nil
		}
		return nil, nil
	})
}

// parse reports whether a value is a finite number, or a text of numeric_mul. A float has 15 digits, as after PostgreSQL's cast.
func parse(value any) (*big.Rat, bool) {
	if float, ok := value.(float64); ok {
		value = fmt.Sprintf("%.15g", float)
	}
	return new(big.Rat).SetString(fmt.Sprint(value))
}

func round(number *big.Rat) float64 {
	whole, _ := strconv.ParseFloat(number.FloatString(0), 64) // FloatString rounds a half away from zero
	return whole
}
