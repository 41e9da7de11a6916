// Package formreport has what package web reports to its runtime about forms and their file store.
//
// A [Registry] keeps it in memory, and has no timer. A [Status] travels between processes as JSON. It contains durations and no times,
// because the clocks of processes may differ. [Failing] concludes from the statuses of all processes which forms fail.
package formreport

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Kind is the kind of a request to a form's address.
type Kind string

// The kinds of requests.
const (
	Submit     Kind = "submit"
	Validation Kind = "validation"
	Render     Kind = "render"
	Step       Kind = "step"
	Probe      Kind = "probe"
	Upload     Kind = "upload"
)

// Outcome is how a request ended.
type Outcome string

// The outcomes of requests.
const (
	Accepted   Outcome = "accepted"
	Unfinished Outcome = "unfinished" // the message is stored, and its turn did not end in time
	Refused    Outcome = "refused"    // with a status of 4xx
	Failed     Outcome = "failed"     // with a status of 5xx, or the visitor left after a long wait
	Abandoned  Outcome = "abandoned"  // the visitor left
)

// Registry has the forms of a process. The zero value is empty. It is safe for concurrent use.
type Registry struct {
	Rates rates.Set
	Files Files

	mu    sync.Mutex
	forms map[string]*Form
}

// Form returns the form with a name, and creates it if necessary. The name comes from the program's code, so their number is limited.
func (r *Registry) Form(name string) *Form {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.forms == nil {
		r.forms = map[string]*Form{}
	}
	if r.forms[name] == nil {
		r.forms[name] = &Form{name: name, rates: &r.Rates, open: map[*Request]struct{}{}, kinds: map[Kind]history{}}
	}
	return r.forms[name]
}

// Statuses returns what has happened to the forms lately.
func (r *Registry) Statuses() (list []Status) {
	r.mu.Lock()
	forms := slices.Collect(maps.Values(r.forms))
	r.mu.Unlock()
	for _, f := range forms {
		list = append(list, f.statuses(time.Now(), r.Files.mendedFor(f.name))...)
	}
	return list
}

// Form records the requests of all handlers with one name. It is safe for concurrent use.
type Form struct {
	name  string
	rates *rates.Set

	mu    sync.Mutex
	open  map[*Request]struct{}
	kinds map[Kind]history
}

// history has the latest requests of one kind. The failures are a series that [history.continues] ends.
type history struct {
	worked      time.Time
	first, last time.Time
	failures    int
	cause       Cause // of the last failure
}

// Cause is why a request failed.
type Cause struct {
	Status    int    `json:"status,omitempty"` // of the answer, or StatusNone
	ErrorKind string `json:"error_kind,omitempty"`
	ErrorText string `json:"error_text,omitempty"`
}

// maxErrorText is how many bytes of an error's text a Cause has.
const maxErrorText = 500

// CauseOf returns the cause of a request that was answered with a status because of an error.
func CauseOf(status int, err error) Cause {
	text := fmt.Sprint(err) // recovers if the method Error panics
	return Cause{Status: status, ErrorKind: pagereport.ErrorKind(err), ErrorText: usererror.CleanText(text, maxErrorText)}
}

// Request is a request that has not been answered.
type Request struct {
	form  *Form
	began time.Time
	// waiting is when the request began to wait for the server, as the time since began. It is negative while the server waits for the visitor.
	waiting atomic.Int64
}

// Begin records that a request has arrived. The caller must call End.
func (f *Form) Begin() *Request {
	r := &Request{form: f, began: time.Now()}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.open[r] = struct{}{}
	return r
}

// Pause records that the server waits for the visitor.
func (r *Request) Pause() { r.waiting.Store(-1) }

// Resume records that the visitor waits for the server from now on.
func (r *Request) Resume() { r.waiting.Store(int64(time.Since(r.began))) }

// Waited returns how long the visitor has been waiting for the server.
func (r *Request) Waited() time.Duration {
	since := time.Duration(r.waiting.Load())
	if since < 0 {
		return 0
	}
	return time.Since(r.began) - since
}

// End records the end of a request. The cause counts only if the request has failed or is unfinished.
func (r *Request) End(kind Kind, outcome Outcome, cause Cause) {
	f := r.form
	now := time.Now()
	if kind == Submit {
		counted := rates.Outcome{Took: r.Waited(), Rejected: outcome == Refused, Failed: outcome == Failed}
		f.rates.Counter(rates.Key{Kind: rates.Submits, Name: f.name}).Observe(now, counted)
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.open, r)
	h := f.kinds[kind]
	switch outcome {
	case Accepted:
		h.worked = now
	case Failed, Unfinished:
		if !h.continues(now) {
			h.first = now
			h.failures = 0
		}
		h.failures++
		h.last = now
		h.cause = cause
	default:
		return
	}
	f.kinds[kind] = h
}

// continues reports whether a failure belongs to the same series as the last one.
func (h history) continues(now time.Time) bool {
	if h.worked.After(h.last) {
		return now.Sub(h.last) < recent
	}
	return now.Sub(h.last) < remembered
}

// statuses takes a file store that works again, since mended, as a request that has worked.
func (f *Form) statuses(now, mended time.Time) (list []Status) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for kind, h := range f.kinds {
		s := Status{Form: f.name, Kind: kind, Worked: min(now.Sub(h.worked), now.Sub(mended), remembered)}
		if now.Sub(h.last) < remembered {
			s.Failures = h.failures
			s.First = now.Sub(h.first)
			s.Last = now.Sub(h.last)
			s.Cause = h.cause
		}
		if s.Failures > 0 || s.Worked < remembered {
			list = append(list, s)
		}
	}
	hanging := Status{Form: f.name}
	for r := range f.open {
		if waited := r.Waited(); waited > HangsAfter {
			hanging.Hanging++
			hanging.First = max(hanging.First, waited)
		}
	}
	if hanging.Hanging > 0 {
		list = append(list, hanging)
	}
	return list
}
