package mysql

import (
	"encoding/hex"
	"strconv"
	"strings"
)

// An application's pool may prepare each statement that has arguments, which costs another round trip. Statements on hot paths therefore
// have their arguments as literals. Hexadecimal literals mean the same in every character set and SQL mode.

// maxInline is the size in bytes of the largest argument that becomes a literal.
const maxInline = 8 << 10

// execInline is exec with small arguments as literals.
func (s *session) execInline(st statement, args ...any) (int64, error) {
	return s.execText(inline(s.store.texts.text(st), args))
}

// inline returns a text with literals in place of its arguments. If one is no number and no small text, it returns both unchanged.
func inline(text string, args []any) (string, []any) {
	inlined, rest := make([]byte, 0, len(text)+64*len(args)), text
	for _, arg := range args {
		before, after, _ := strings.Cut(rest, "?")
		inlined, rest = append(inlined, before...), after
		switch v := value(arg).(type) {
		case int64:
			inlined = strconv.AppendInt(inlined, v, 10)
		case []byte:
			if len(v) > maxInline {
				return text, args
			}
			inlined = append(hex.AppendEncode(append(inlined, "x'"...), v), '\'')
		default:
			return text, args
		}
	}
	return string(append(inlined, rest...)), nil
}
