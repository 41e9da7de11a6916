// Package ellipsis shortens texts so that a reader can see that their end is missing.
package ellipsis

import "strings"

const sign = "…"

// Cut returns a text of at most limit bytes unchanged. Of a longer one it returns the start and "…", which together have at most limit
// bytes. The text must be valid UTF-8.
func Cut(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit-len(sign)], "") + sign
}
