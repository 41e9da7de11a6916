package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/a-h/templ"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// converter turns Markdown into harmless HTML. A model writes whatever a pasted text tells it to, so its answers cannot be trusted.
//
// There are no parsers for HTML, which therefore stays text. There is none for link references, which would change text far above them.
var converter = goldmark.New(
	goldmark.WithParser(parser.NewParser(
		parser.WithBlockParsers(
			util.Prioritized(parser.NewThematicBreakParser(), 1),
			util.Prioritized(shallow{parser.NewListParser()}, 2),
			util.Prioritized(parser.NewListItemParser(), 3),
			util.Prioritized(parser.NewCodeBlockParser(), 4),
			util.Prioritized(parser.NewATXHeadingParser(), 5),
			util.Prioritized(parser.NewFencedCodeBlockParser(), 6),
			util.Prioritized(shallow{parser.NewBlockquoteParser()}, 7),
			util.Prioritized(parser.NewParagraphParser(), 8),
		),
		parser.WithInlineParsers(
			util.Prioritized(parser.NewCodeSpanParser(), 1),
			util.Prioritized(parser.NewLinkParser(), 2),
			util.Prioritized(emphasis{parser.NewEmphasisParser()}, 3),
			util.Prioritized(emphasis{extension.NewStrikethroughParser()}, 4),
		),
		parser.WithASTTransformers(util.Prioritized(directions{}, 1)),
	)),
	goldmark.WithExtensions(
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), // the page allows no style attributes
	),
	goldmark.WithRendererOptions(
		html.WithHardWraps(), // a newline would become a space, which is wrong in Chinese and Japanese
		renderer.WithNodeRenderers(util.Prioritized(harmless{}, 1), util.Prioritized(extension.NewStrikethroughHTMLRenderer(), 2)),
	),
)

// markdown shows the text of an answer.
func markdown(answer Message) templ.Component {
	text := answer.Text
	if answer.Status == Writing {
		text = withoutHalfMarkup(text)
	}
	if hasHugeTable(text) {
		return plainText(text)
	}
	return templ.ComponentFunc(func(_ context.Context, w io.Writer) error { return converter.Convert([]byte(text), w) })
}

// withoutHalfMarkup leaves out a last line that has only markup so far. Half of a closing fence would add a line and remove it again.
func withoutHalfMarkup(text string) string {
	start := strings.LastIndex(text, "\n") + 1
	if strings.Trim(text[start:], "`*_~#|:-> ") == "" {
		return text[:start]
	}
	return text
}

// maxNesting limits the depth of quotes and lists. The time to parse them grows with its square.
const maxNesting = 20

// shallow is a parser of quotes or lists that opens none below maxNesting. Their markers then stay text.
type shallow struct{ parser.BlockParser }

func (s shallow) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	depth := 0
	for n := parent; n != nil; n = n.Parent() {
		if n.Kind() == ast.KindBlockquote || n.Kind() == ast.KindListItem {
			depth++
		}
	}
	if depth >= maxNesting {
		return nil, parser.NoChildren
	}
	return s.BlockParser.Open(parent, reader, pc)
}

// hasHugeTable reports whether a short text could become a huge page. Each line of a table gets as many cells as the line of dashes below
// its head has.
func hasHugeTable(text string) bool {
	cells, columns := 0, 0
	for line := range strings.Lines(text) {
		switch line = strings.Trim(line, " \t\r\n"); {
		case line == "": // ends a table
			columns = 0
		case strings.Trim(line, ">|:- \t\r\v\f") == "":
			columns = max(columns, strings.Count(line, "|"))
		}
		cells += columns
	}
	return cells > 2*len(text)
}

// harmless replaces how goldmark renders images, links, headings and the text of list items.
type harmless struct{}

func (harmless) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindImage, renderImage)
	r.Register(ast.KindLink, renderLink)
	r.Register(ast.KindHeading, renderHeading)
	r.Register(ast.KindTextBlock, renderTextBlock)
}

// renderImage shows only the description. A browser would load the address without a click, and an address can contain the chat.
func renderImage(w util.BufWriter, _ []byte, _ ast.Node, entering bool) (ast.WalkStatus, error) {
	return writeAround(w, entering, "[image: ", "]")
}

// renderLink links to web pages, and shows only the text of other links.
func renderLink(w util.BufWriter, _ []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
	address := string(util.URLEscape(node.(*ast.Link).Destination, true))
	if !strings.HasPrefix(address, "https://") && !strings.HasPrefix(address, "http://") {
		return ast.WalkContinue, nil
	}
	return writeAround(w, entering, fmt.Sprintf(`<a href="%s" rel="noreferrer">`, templ.EscapeString(address)), "</a>")
}

// renderHeading puts all headings below that of their message.
func renderHeading(w util.BufWriter, _ []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
	return writeAround(w, entering, startTag("h3", node), "</h3>\n")
}

// renderTextBlock makes the text of each list item a paragraph, which can have another direction than its list.
func renderTextBlock(w util.BufWriter, _ []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
	return writeAround(w, entering, startTag("p", node), "</p>\n")
}

// startTag returns a tag with the direction of a node.
func startTag(name string, node ast.Node) string {
	if direction, ok := node.AttributeString("dir"); ok {
		return fmt.Sprintf(`<%s dir="%s">`, name, direction)
	}
	return "<" + name + ">"
}

// writeAround writes the HTML before or after the children of a node.
func writeAround(w util.BufWriter, entering bool, before, after string) (ast.WalkStatus, error) {
	markup := after
	if entering {
		markup = before
	}
	_, err := w.WriteString(markup)
	return ast.WalkContinue, err
}
