package site

import (
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/value"
)

// IsText reports whether a text is not blank, has at most limit characters, and can be stored: PostgreSQL refuses the character NUL.
func IsText(text string, limit int) bool {
	return value.Line(text) != "" && IsOptionalText(text, limit)
}

// IsOptionalText is IsText for a text that may be blank.
func IsOptionalText(text string, limit int) bool {
	return utf8.RuneCountInString(text) <= limit && utf8.ValidString(text) && !strings.ContainsRune(text, 0)
}

func checkEmail(p *actors.Problems, typed string) {
	p.Check("email", normalizeEmail(typed) != "", "not_email", "Enter an e-mail address, like ada@example.com.")
}
