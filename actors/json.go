package actors

import "github.com/lockstep-go/lockstep/internal/document"

// DecodeStrict reads untrusted JSON of at most limit bytes into what into points to. It refuses unknown fields, and all that could not be
// stored. A byte order mark at the start is skipped. The error is a *[TooLarge], or an *[InvalidDocument] that names the line and column
// of a mistake or the key of an unknown field. Its text begins with what.
func DecodeStrict(what string, doc []byte, into any, limit int) error {
	return document.DecodeStrict(what, doc, into, limit)
}
