package main

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/parser"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func htmlOf(t *testing.T, status Status, text string) string {
	t.Helper()
	var html strings.Builder
	must(t, markdown(Message{Status: status, Text: text}).Render(t.Context(), &html))
	return strings.ReplaceAll(html.String(), "\n", "")
}

func TestMarkdownStaysHarmless(t *testing.T) {
	for text, want := range map[string]string{
		`<script>alert(1)</script>`:            `<p>&lt;script&gt;alert(1)&lt;/script&gt;</p>`,
		`a <img src=x onerror=alert(1)>`:       `<p>a &lt;img src=x onerror=alert(1)&gt;</p>`,
		`[a](javascript:alert(1))`:             `<p>a</p>`,
		`[a](&#106;avascript:alert(1))`:        `<p>a</p>`,
		`[a](data:text/html,b)`:                `<p>a</p>`,
		`[a](/sign-out) [b](//other.example)`:  `<p>a b</p>`,
		`<javascript:alert(1)>`:                `<p>&lt;javascript:alert(1)&gt;</p>`,
		`![a <b>](https://other.example/chat)`: `<p>[image: a &lt;b&gt;]</p>`,
		`[a](https://other.example/"x?b&c)`:    `<p><a href="https://other.example/%22x?b&amp;c" rel="noreferrer">a</a></p>`,
		"```\"><b>\n<i>\n```":                  `<pre><code class="language-&quot;&gt;&lt;b&gt;">&lt;i&gt;</code></pre>`,
		"# a {onclick=b}":                      `<h3>a {onclick=b}</h3>`,
		"|a|\n|-:|":                            `<table><thead><tr><th align="right">a</th></tr></thead></table>`,
	} {
		if got := htmlOf(t, Complete, text); got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestHalfWrittenMarkupChangesNothing(t *testing.T) {
	for before, half := range map[string]string{"```go\ncode": "\n``", "A list:": "\n-", "Text": "\n\n##", "|a|\n|-|\n|b": "|\n|"} {
		if got, want := htmlOf(t, Writing, before+half), htmlOf(t, Writing, before); got != want {
			t.Errorf("%q turns %s into %s", half, want, got)
		}
	}
}

func TestUnusualLineLeavesTheAnswerFormatted(t *testing.T) {
	for name, line := range map[string]string{
		"numbers":      strings.Repeat("17 ", 25),
		"decimals":     strings.Repeat("-0.5 ", 25),
		"rule":         strings.Repeat("* ", 25),
		"code":         "```\n" + strings.Repeat(">", 25) + "\n```",
		"deep list":    strings.Repeat("- ", 25) + "a\n\n- b",
		"alternatives": "`" + strings.Repeat("a|", 50) + "b`",
		"wide table":   strings.Repeat("|a", 50) + "\n" + strings.Repeat("|-", 50),
	} {
		if html := htmlOf(t, Complete, line+strings.Repeat("\n\n**Done**", 50)); !strings.Contains(html, "<strong>Done</strong>") {
			t.Errorf("%s: the answer is shown as its source", name)
		}
	}
}

func TestShortTextCannotBecomeAHugeTable(t *testing.T) {
	text := strings.Repeat("|a", 500) + "\n" + strings.Repeat("|-", 500) + strings.Repeat("\nb", 500)
	if got := len(htmlOf(t, Complete, text)); got > 2*len(text) {
		t.Errorf("%d bytes become %d", len(text), got)
	}
}

// countingConverter counts how often each text is converted.
type countingConverter struct {
	goldmark.Markdown
	counts map[string]int
}

func (c countingConverter) Convert(source []byte, w io.Writer, opts ...parser.ParseOption) error {
	c.counts[string(source)]++
	return c.Markdown.Convert(source, w, opts...)
}

func TestTokensDoNotRenderEarlierAnswersAgain(t *testing.T) {
	counting := countingConverter{converter, map[string]int{}}
	converter = counting
	defer func() { converter = counting.Markdown }()
	synctest.Test(t, func(t *testing.T) {
		rt, ada := openInBubble(t, false)
		ask(ada, "First")
		first := runtimetest.Staged(rt, Generate).One(t)
		must(t, runtimetest.Report(first, Wrote, "Earlier"))
		first.Succeed(actors.None{})
		ask(ada, "Second")
		second := runtimetest.Staged(rt, Generate).One(t)
		before := counting.counts["Earlier"]
		for i := range 5 {
			must(t, runtimetest.Report(second, Wrote, "a"))
			waitForAnswer(ada, Writing, strings.Repeat("a", i+1))
		}
		if again := counting.counts["Earlier"] - before; again > 0 {
			t.Errorf("five tokens have rendered the earlier answer %d times", again)
		}
	})
}
