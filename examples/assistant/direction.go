package main

import (
	"bytes"
	"cmp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
	tables "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// words counts the words of a text by their direction. With dir="auto", a browser would look only at the first letter, and an Arabic
// sentence that begins with "Python" would run from the left.
type words struct{ leftToRight, rightToLeft int }

func countWords(text string) words {
	var w words
	for word := range strings.FieldsSeq(text) {
		if strings.ContainsFunc(word, isRightToLeft) {
			w.rightToLeft++
		} else if strings.ContainsFunc(word, unicode.IsLetter) {
			w.leftToRight++
		}
	}
	for _, r := range text {
		if unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana) { // no spaces divide these into words
			w.leftToRight++
		}
	}
	return w
}

func isRightToLeft(r rune) bool {
	return unicode.In(r, unicode.Arabic, unicode.Hebrew, unicode.Syriac, unicode.Thaana, unicode.Nko, unicode.Adlam)
}

// direction returns a value for the attribute dir, or "" if there are no words. Two of five words make a text run from the right,
// because such texts often have English terms.
func (w words) direction() string {
	all := w.leftToRight + w.rightToLeft
	switch {
	case all == 0:
		return ""
	case 5*w.rightToLeft >= 2*all:
		return "rtl"
	default:
		return "ltr"
	}
}

// directionOf returns the direction of a whole text.
func directionOf(text string) string { return cmp.Or(countWords(text).direction(), "ltr") }

// passage is a part of a plain text whose lines have one direction.
type passage struct{ text, direction string }

// passagesOf divides a plain text where its direction changes, as between a question in Hebrew and the code that it is about.
func passagesOf(text string) []passage {
	var passages []passage
	start, end := 0, 0
	current := ""
	for line := range strings.Lines(text) {
		next := cmp.Or(countWords(line).direction(), current)
		if current != "" && next != current {
			passages = append(passages, passage{text[start:end], current})
			start = end
		}
		current = next
		end += len(line)
	}
	return append(passages, passage{text[start:], cmp.Or(current, "ltr")})
}

// directions gives each block of Markdown the direction of its words. A block without words inherits its direction.
type directions struct{}

func (directions) Transform(document *ast.Document, reader text.Reader, _ parser.Context) {
	if bytes.ContainsFunc(reader.Source(), isRightToLeft) {
		setDirections(document, reader.Source())
	}
}

// setDirections returns the words of a node, without those of code.
func setDirections(node ast.Node, source []byte) words {
	switch node := node.(type) {
	case *ast.Text:
		return countWords(string(node.Value(source)))
	case *ast.CodeSpan:
		return words{}
	}
	var sum words
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		w := setDirections(child, source)
		sum.leftToRight += w.leftToRight
		sum.rightToLeft += w.rightToLeft
	}
	if direction := sum.direction(); direction != "" && hasOwnDirection(node) {
		node.SetAttributeString("dir", direction)
	}
	return sum
}

// hasOwnDirection reports whether a node is a block other than an item or a row. All bullets of a list stay on one side, and all rows
// of a table have one order.
func hasOwnDirection(node ast.Node) bool {
	kind := node.Kind()
	return node.Type() == ast.TypeBlock && kind != ast.KindListItem && kind != tables.KindTableHeader && kind != tables.KindTableRow
}
