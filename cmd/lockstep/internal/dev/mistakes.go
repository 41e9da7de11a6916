package dev

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/static"
)

// maxMistakes limits the mistakes of one run that pages get.
const maxMistakes = 200

// takeNotice reports the mistake that a line of the application ends with, and returns what the line has before it.
func (o *output) takeNotice(line string) string {
	before, document, found := strings.Cut(line, o.marker)
	var n mistake.Notice
	if o.marker == "" || !found || json.Unmarshal([]byte(document), &n) != nil {
		return line
	}
	for i, position := range n.Lines {
		n.Lines[i] = o.templates.translate(position, *o.templates.running.Load())
	}
	if p := mistakeProblem(o.root, n); n.IsWithdrawn {
		o.board.removeMistake(p.ID)
	} else {
		o.board.addMistake(p)
	}
	return before
}

// checkMount reports a router that lacks the client's script. The library cannot see that if the application has its own http.Server.
func (p *proxy) checkMount(resp *http.Response) {
	isScript := strings.HasSuffix(resp.Request.URL.Path, "/static/"+static.Digest()+"/lockstep.js")
	if isScript && mistake.IsNotMounted(resp.StatusCode, resp.Header.Get("Content-Type")) {
		p.board.addMistake(mistakeProblem(p.root, mistake.Notice{Text: mistake.NotMounted, IsCertain: true}))
	}
}

// checkFormRoute reports a form whose action has no route. The library cannot see that if the application has its own http.Server, or a
// handler around its router.
func (p *proxy) checkFormRoute(resp *http.Response) {
	if mistake.IsFromForm(resp.Request) && mistake.IsNoRoute(resp.StatusCode, resp.Header, func() bool { return p.isUnknownPath(resp) }) {
		p.board.addMistake(mistakeProblem(p.root, mistake.Notice{Text: mistake.NoRoute}))
	}
}

// isUnknownPath reports whether an answer with status 404 is that of the router. A handler that calls http.NotFound writes the same text,
// but its router answers a request with another method with status 405.
func (p *proxy) isUnknownPath(resp *http.Response) bool {
	if !hasTextOfRouter(resp) {
		return false
	}
	r := resp.Request
	options := &http.Request{Method: http.MethodOptions, URL: r.URL, Host: r.Host, Header: http.Header{}}
	other, err := p.forward.Transport.RoundTrip(options.WithContext(r.Context()))
	if err != nil {
		return false
	}
	defer func() { _ = other.Body.Close() }()
	return other.StatusCode == http.StatusNotFound && hasTextOfRouter(other)
}

// hasTextOfRouter reports whether an answer has the text that net/http, chi and Gin write for an unknown path. The body stays readable.
func hasTextOfRouter(resp *http.Response) bool {
	const text = "404 page not found"
	if resp.ContentLength < 0 || resp.ContentLength > int64(len(text+"\n")) {
		return false
	}
	body, _ := io.ReadAll(resp.Body) // a part is not the text
	setBody(resp, bytes.NewReader(body))
	return string(bytes.TrimSpace(body)) == text
}

// mistakeProblem describes a mistake. Its line is the first of the application that has the notice's literal, or else the first.
func mistakeProblem(root string, n mistake.Notice) *problem {
	var calls []problem
	var stack []string
	for _, position := range n.Lines {
		var call problem
		if call.locate(root, position); call.File != "" {
			calls, stack = append(calls, call), append(stack, shorten(root, position))
		}
	}
	var p problem
	if len(calls) > 0 {
		hasLiteral := func(call problem) bool {
			return n.Literal != "" && strings.Contains(call.Excerpt[call.Line-call.First], strconv.Quote(n.Literal))
		}
		p = calls[max(0, slices.IndexFunc(calls, hasLiteral))]
	}
	if len(calls) > 1 {
		p.Stack = strings.Join(stack, "\n")
	}
	p.Title, p.Fix, _ = strings.Cut(n.Text, ": ")
	p.Message = strings.Join(n.Details, "\n")
	p.ID, p.CanDismiss = digest([]byte(root+n.Text+n.Subject)), !n.IsCertain
	return &p
}

// addMistake adds a mistake to those of this run. If it was reported before, pages get the report that is certain, or that has a line.
func (b *board) addMistake(p *problem) {
	b.change(func(s *status) {
		list := slices.Clone(s.Mistakes) // readers have the previous one
		switch i := slices.IndexFunc(list, func(other *problem) bool { return other.ID == p.ID }); {
		case i < 0 && len(list) < maxMistakes:
			list = append(list, p)
		case i >= 0 && !p.CanDismiss && (list[i].CanDismiss || p.File != ""):
			list[i] = p
		}
		s.Mistakes = list
	})
}

func (b *board) removeMistake(id string) {
	b.change(func(s *status) {
		s.Mistakes = slices.DeleteFunc(slices.Clone(s.Mistakes), func(p *problem) bool { return p.ID == id })
	})
}
