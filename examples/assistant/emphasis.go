package main

import (
	"unicode"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// emphasis adapts a parser of asterisks or tildes to languages other than English.
//
// CommonMark expects a space after a closing mark that follows punctuation, and likewise before an opening one. So it shows
// the asterisks of "**注意：**请先备份". Beside a script that joins words without spaces, emphasis ignores punctuation.
type emphasis struct{ parser.InlineParser }

func (e emphasis) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	before := block.PrecendingCharacter()
	node := e.InlineParser.Parse(parent, block, pc)
	mark, ok := node.(*parser.Delimiter)
	if !ok {
		return node
	}
	after := ' '
	if source := block.Source(); mark.Segment.Stop < len(source) {
		after = util.ToRune(source, mark.Segment.Stop)
	}
	switch {
	case mark.Char == '~' && mark.Length == 1: // a range, as in "1~3일, 5~7일"
		mark.CanOpen = false
		mark.CanClose = false
	case mark.Length == 1 && min(before, after) <= unicode.MaxASCII: // a pattern, as in "删除*.log和*.tmp"
	case mark.Char != '_' && (needsNoSpace(before) || needsNoSpace(after)):
		mark.CanOpen = !util.IsSpaceRune(after)
		mark.CanClose = !util.IsSpaceRune(before)
	}
	return mark
}

// needsNoSpace reports whether r is a wide character, or belongs to a script without capitals. Among those, Chinese, Japanese and Thai
// have no spaces between words, and Korean, Hebrew and Arabic attach particles to them.
func needsNoSpace(r rune) bool {
	width := util.EastAsianWidth(r)
	return width == "W" || width == "F" || unicode.In(r, unicode.Lo, unicode.Mark)
}
