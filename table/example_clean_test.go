package table_test

import (
	"fmt"

	"github.com/lockstep-go/lockstep/table"
)

func ExampleCleanLine() {
	fmt.Printf("%+q\n", table.CleanLine("\u200E Cafe\u0301\u00A0 au\nla\u00ADit \u2764\uFE0F\u200B "))
	// Output: "Caf\u00e9 au lait \u2764\ufe0f"
}

func ExampleCleanText() {
	fmt.Printf("%q\n", table.CleanText(" \r\n  Dear Ann,\r\n\r\nthank  you.\x00 \n"))
	// Output: "  Dear Ann,\n\nthank  you."
}
