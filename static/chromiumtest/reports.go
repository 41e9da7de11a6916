package chromiumtest

import (
	"slices"
	"strings"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/runtime"
)

// Report is an error or a violation that the browser reported for a page.
type Report struct {
	Kind Kind
	Text string
}

// Kind is the source of a Report.
type Kind string

const (
	Console   Kind = "console"   // console.error, or an error of the browser in the page's code
	Exception Kind = "exception" // an uncaught exception or rejected promise
	Policy    Kind = "policy"    // a violation of the Content-Security-Policy or of another security rule
	Network   Kind = "network"   // a request or a socket failed
)

// Reports returns the reports of this window's pages so far, oldest first, without failed requests, which tests of lost connections
// cause on purpose. Failures returns those.
func (p *Page) Reports() []Report {
	return slices.DeleteFunc(p.all(), func(r Report) bool { return r.Kind == Network })
}

// Failures returns the failed requests and sockets so far.
func (p *Page) Failures() []Report {
	return slices.DeleteFunc(p.all(), func(r Report) bool { return r.Kind != Network })
}

// Quiet fails the test if there are Reports.
func (p *Page) Quiet() {
	p.t.Helper()
	for _, r := range p.Reports() {
		p.t.Errorf("the page reported %s: %s", r.Kind, r.Text)
	}
}

func (p *Page) all() []Report {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.reports)
}

// listen receives all events of the window in order.
func (p *Page) listen(event any) {
	p.followDialogs(event)
	var r Report
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		if e.Type != runtime.ConsoleAPICalledTypeError && e.Type != runtime.ConsoleAPICalledTypeAssert {
			return
		}
		var words []string
		for _, arg := range e.Args {
			words = append(words, strings.Trim(string(arg.Value), `"`)+arg.Description)
		}
		r = Report{Console, strings.Join(words, " ")}
	case *runtime.EventExceptionThrown:
		r = Report{Exception, e.ExceptionDetails.Text}
		if e.ExceptionDetails.Exception != nil {
			r.Text += " " + e.ExceptionDetails.Exception.Description
		}
	case *log.EventEntryAdded:
		if e.Entry.Level != log.EntryLevelError && e.Entry.Source != log.EntrySourceSecurity {
			return
		}
		r = Report{logKind(e.Entry), e.Entry.Text}
		if e.Entry.URL != "" {
			r.Text += " (" + e.Entry.URL + ")"
		}
	default:
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.reports = append(p.reports, r)
}

func logKind(entry *log.Entry) Kind {
	switch {
	case entry.Source == log.EntrySourceSecurity, strings.Contains(entry.Text, "Content Security Policy"):
		return Policy
	case entry.Source == log.EntrySourceNetwork, strings.HasPrefix(entry.Text, "WebSocket connection"):
		return Network
	}
	return Console
}
