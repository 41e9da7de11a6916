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

// overall returns a value for the attribute dir of a whole text.
func (w words) overall() string {
	if w.rightToLeft > w.leftToRight {
		return "rtl"
	}
	return "ltr"
}

// within returns the direction of a part of a text. A part that mixes both scripts, such as a word with its translation, follows the
// whole text, unless three of four words have the other direction. Without words it runs from the left, as arithmetic does in Hebrew.
func (w words) within(whole string) string {
	switch {
	case w.leftToRight >= 3*w.rightToLeft:
		return "ltr"
	case w.rightToLeft >= 3*w.leftToRight:
		return "rtl"
	default:
		return whole
	}
}

// directionOf returns the direction of a whole text.
func directionOf(text string) string { return countWords(text).overall() }

// passage is a part of a plain text whose lines have one direction.
type passage struct{ text, direction string }

// passagesOf divides a plain text where its direction changes, as between a question in Hebrew and the code that it is about.
func passagesOf(text string) []passage {
	var passages []passage
	start, end := 0, 0
	current := ""
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) != "" {
			next := directionOf(line)
			if current != "" && next != current {
				passages = append(passages, passage{text[start:end], current})
				start = end
			}
			current = next
		}
		end += len(line)
	}
	return append(passages, passage{text[start:], cmp.Or(current, "ltr")})
}

// directions gives each block of Markdown a direction, if the text has words that run from the right.
type directions struct{}

func (directions) Transform(document *ast.Document, reader text.Reader, _ parser.Context) {
	if !bytes.ContainsFunc(reader.Source(), isRightToLeft) {
		return
	}
	blocks := map[ast.Node]words{}
	whole := countBlocks(document, reader.Source(), blocks).overall()
	for block, w := range blocks {
		block.SetAttributeString("dir", w.within(whole))
	}
}

// countBlocks returns the words of a node, without those of code. It adds those of each block that has its own direction to blocks.
func countBlocks(node ast.Node, source []byte, blocks map[ast.Node]words) words {
	switch node := node.(type) {
	case *ast.Text:
		return countWords(string(node.Value(source)))
	case *ast.CodeSpan:
		return words{}
	}
	var sum words
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		w := countBlocks(child, source, blocks)
		sum.leftToRight += w.leftToRight
		sum.rightToLeft += w.rightToLeft
	}
	if hasOwnDirection(node) {
		blocks[node] = sum
	}
	return sum
}

// hasOwnDirection reports whether a node is a block other than an item or a row. All bullets of a list stay on one side, and all rows
// of a table have one order.
func hasOwnDirection(node ast.Node) bool {
	kind := node.Kind()
	return node.Type() == ast.TypeBlock && kind != ast.KindListItem && kind != tables.KindTableHeader && kind != tables.KindTableRow
}
