package actors_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
)

// Handlers quote what a visitor has sent. The rejection must stay small and storable, or the message would become a dead letter.
func TestTextOfARejectionIsLimitedAndCanBeStored(t *testing.T) {
	for text, want := range map[string]string{
		"Sold out.\r\n\tSorry.":          "Sold out.\r\n\tSorry.",
		"No product \x00\xff.":           "No product \uFFFD\uFFFD.",
		strings.Repeat("x", 8<<10):       strings.Repeat("x", 8<<10),
		"x" + strings.Repeat("ö", 1<<20): "x" + strings.Repeat("ö", 4094) + "…",
		"xx" + strings.Repeat("ö", 5000): "xx" + strings.Repeat("ö", 4093) + "…",
	} {
		r, ok := errors.AsType[*actors.Rejected](actors.Reject("unknown", text))
		if !ok {
			t.Fatalf("%.20q is no rejection", text)
		}
		if _, err := document.Encode("rejection", r, 16<<10); r.Message != want || err != nil {
			t.Errorf("%.20q became %.20q of %d bytes (%v), want %d bytes", text, r.Message, len(r.Message), err, len(want))
		}
	}
}

func TestTextOfAWrongFieldIsCutWithASign(t *testing.T) {
	for text, want := range map[string]string{
		strings.Repeat("x", 400): strings.Repeat("x", 400),
		strings.Repeat("x", 401): strings.Repeat("x", 397) + "…",
		strings.Repeat("ö", 201): strings.Repeat("ö", 198) + "…",
	} {
		r, _ := errors.AsType[*actors.Rejected](actors.RejectField("name", "long", text))
		if got := r.Problems()[0].Message; got != want {
			t.Errorf("%d bytes became %q", len(text), got)
		}
	}
}
