package web

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form/formreport"
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/web/files"
)

// FormMetrics receives the metrics of forms, if Config.Metrics implements it. That of package metrics does.
type FormMetrics interface {
	// FormRequest is called concurrently, after each request to a handler of Action, Write or Handle. It must return quickly.
	//
	// The form is "type.message" for an Action, and otherwise the name that views.DefineForm got. The kind is submit, validation, render,
	// step, probe or upload. The outcome is accepted, unfinished (stored, but not handled in time), refused (status 4xx), failed (5xx, or the
	// visitor left after waiting for 4 s) or abandoned (the visitor left earlier). The duration begins when the server has read the body.
	FormRequest(form, kind, outcome string, took time.Duration)
}

// patience is the wait after which a request has failed if its visitor leaves. A proxy or a browser may give up before the server does.
const patience = 4 * time.Second

// watched returns the handler of a form. It records each request for operators and metrics.
func (e *route) watched(name string, serve http.HandlerFunc) http.HandlerFunc {
	l := e.live
	registry := l.rt.ReportForms()
	form := registry.Form(name)
	if e.hasFiles {
		registry.Files.AddForm(name)
	}
	metrics, _ := l.cfg.Metrics.(FormMetrics)
	serve = tempfiles.RemoveAfter(l.recoverPanics(serve)).ServeHTTP

	return l.traced(func(w http.ResponseWriter, r *http.Request) {
		watch := &formWatch{Request: form.Begin(), answer: statusWriter{ResponseWriter: w}}
		r = r.WithContext(context.WithValue(rule.AsVisitor(r.Context()), formWatchKey{}, watch))
		if r.Body != nil && r.Body != http.NoBody {
			r.Body = watchedBody{r.Body, watch.Request}
		}
		defer func() {
			kind := watch.kind()
			outcome, cause := watch.outcome(r)
			watch.End(kind, outcome, cause)
			if metrics != nil {
				metrics.FormRequest(name, string(kind), string(outcome), watch.Waited())
			}
		}()
		serve(&watch.answer, r)
	})
}

// formWatch collects what becomes of one request to a form.
type formWatch struct {
	*formreport.Request
	answer statusWriter
	post   *post

	// The last error of the request, and the status that belongs to it. RenderError may write another.
	err    error
	status int
}

// formWatchKey is the key of the *formWatch in the context of its request.
type formWatchKey struct{}

// watch makes the kind of the request known to its formWatch.
func (p *post) watch() {
	if watch, ok := p.r.Context().Value(formWatchKey{}).(*formWatch); ok {
		watch.post = p
	}
}

// noteError records an error of a request, if that is one to a form. A failure is not replaced by a later refusal.
func noteError(r *http.Request, e *Error, err error) {
	watch, ok := r.Context().Value(formWatchKey{}).(*formWatch)
	if ok && watch.status < http.StatusInternalServerError {
		watch.err, watch.status = err, e.Status
	}
}

// noteUnfinished records that the message of a request is stored, and that its turn did not end in time.
func noteUnfinished(r *http.Request, err error) {
	noteError(r, &Error{Status: formreport.StatusUnfinished}, err)
}

func (w *formWatch) kind() formreport.Kind {
	if w.post == nil {
		return formreport.Submit
	}
	return reportedKinds[w.post.kind()]
}

var reportedKinds = [...]formreport.Kind{
	submit: formreport.Submit, validation: formreport.Validation, rendering: formreport.Render,
	nextStep: formreport.Step, probe: formreport.Probe, upload: formreport.Upload,
}

func (w *formWatch) outcome(r *http.Request) (formreport.Outcome, formreport.Cause) {
	status := max(w.status, w.answer.status)
	hasLeft := errors.Is(r.Context().Err(), context.Canceled) && w.err != nil // drivers have errors of their own for a cancelled statement
	switch {
	case hasLeft && w.Waited() >= patience:
		err := fmt.Errorf("the visitor left after %s without an answer: %w", human.Duration(w.Waited()), w.err)
		return formreport.Failed, formreport.CauseOf(formreport.StatusNone, err)
	case hasLeft, status == 0: // the handler has aborted the request if there is no status
		return formreport.Abandoned, formreport.Cause{}
	case status >= http.StatusInternalServerError && w.status >= http.StatusInternalServerError:
		return formreport.Failed, formreport.CauseOf(w.status, w.err)
	case status >= http.StatusInternalServerError:
		return formreport.Failed, formreport.Cause{Status: status}
	case status >= http.StatusBadRequest:
		return formreport.Refused, formreport.Cause{}
	case w.status == formreport.StatusUnfinished:
		return formreport.Unfinished, formreport.CauseOf(w.status, w.err)
	}
	return formreport.Accepted, formreport.Cause{}
}

// watchedBody is the body of a request. A request does not hang while the server waits for its body.
type watchedBody struct {
	io.ReadCloser
	request *formreport.Request
}

func (b watchedBody) Read(p []byte) (int, error) {
	b.request.Pause()
	defer b.request.Resume()
	return b.ReadCloser.Read(p)
}

// reportFileStore lets the runtime test Config.Files.
func (l *Live) reportFileStore() {
	if l.cfg.Files != nil {
		l.rt.ReportForms().Files.Add(testedStore{l.cfg.Files})
	}
}

// testedStore implements formreport.FileStore.
type testedStore struct{ files.Store }

// WriteTestFile uses the folder of unused uploads, so that what a killed process leaves is swept.
func (s testedStore) WriteTestFile(ctx context.Context) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = usererror.NewPanicked(p)
		}
	}()
	const content = "Lockstep has written this file to test the store.\n"
	upload := "lockstep-unused/" + rand.Text()
	if err := s.Put(ctx, upload, strings.NewReader(content)); err != nil {
		return fmt.Errorf("write a file: %w", err)
	}
	copied := upload + "-copy"
	err = s.copyAndRead(ctx, upload, copied, []byte(content))
	for _, name := range []string{upload, copied} {
		if failure := s.Delete(ctx, name); failure != nil && err == nil {
			err = fmt.Errorf("delete a file: %w", failure)
		}
	}
	return err
}

func (s testedStore) copyAndRead(ctx context.Context, from, to string, want []byte) error {
	if err := s.Copy(ctx, from, to); err != nil {
		return fmt.Errorf("copy a file: %w", err)
	}
	file, err := s.Open(ctx, to)
	if err != nil {
		return fmt.Errorf("open a file: %w", err)
	}
	defer func() { _ = file.Close() }()
	got, err := io.ReadAll(file)
	if err != nil {
		return fmt.Errorf("read a file: %w", err)
	}
	if !bytes.Equal(got, want) {
		return errors.New("read a file: its content is not what was written")
	}
	return nil
}
