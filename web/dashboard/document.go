package dashboard

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/human"
)

// Limits of what a page shows of a document. The page's JSON has all of it.
const (
	documentBytes      = 32 << 10
	shortDocumentBytes = 200
	oneLineBytes       = 80 // a document up to this size is not indented
)

// documentKey matches a key in an indented document after it was escaped.
var documentKey = regexp.MustCompile(`(?m)^ +&#34;(?:[^\\\n]|\\.)*?&#34;:`)

// showDocument shows JSON, unless it is empty. It never decodes it, so numbers stay exact (O14).
func showDocument(label string, doc json.RawMessage) templ.Component {
	if len(doc) == 0 || string(doc) == "{}" {
		return templ.NopComponent
	}
	shown := []byte(doc)
	if len(doc) > oneLineBytes && json.Valid(doc) {
		shown, _ = human.Indent(doc, documentBytes)
	}
	text := string(shown[:min(len(shown), documentBytes+1)])
	if len(text) > documentBytes {
		text = cutText(text, documentBytes) + "\nAdd .json to the path of this page to get all " + byteSize(len(doc)) + "."
	}
	html := documentKey.ReplaceAllString(templ.EscapeString(text), "<i>$0</i>")
	return templ.Raw(fmt.Sprintf(`<pre class="json" tabindex="0" role="group" aria-label="%s">%s</pre>`, templ.EscapeString(label), html))
}

// shortDocument returns the beginning of a document, for a cell of a table.
func shortDocument(doc json.RawMessage) string {
	return cutText(string(doc[:min(len(doc), shortDocumentBytes+1)]), shortDocumentBytes)
}

func cutText(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}
