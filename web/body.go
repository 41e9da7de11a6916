package web

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

const (
	formType      = "application/x-www-form-urlencoded"
	multipartType = "multipart/form-data"
)

// receive reads the body of a request, unless that is no POST of the application's own pages or exceeds a limit.
func (p *post) receive(gate fileGate) (err error) {
	if p.r.Method != http.MethodPost {
		return newError(http.StatusMethodNotAllowed, CodeMethod, nil)
	}
	if err := p.live.CheckOrigin(p.r); err != nil {
		return err
	}
	if p.isCheck() {
		if err := p.limitChecks(); err != nil {
			return err
		}
	}
	switch p.contentType {
	case jsonType:
		if p.document, err = p.readBody(); err == nil {
			p.document, err = charsetOf(p.r.Header).decode(p.document)
		}
	case formType, checkType:
		err = p.readForm()
	case multipartType:
		err = p.readMultipart(gate)
	default:
		return newError(http.StatusUnsupportedMediaType, CodeUnsupportedType, fmt.Errorf("content type %q", clip(p.contentType)))
	}
	if tooLarge, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return p.exceeded("MaxBody", tooLarge.Limit, textTooManyBytes)
	} else if err != nil {
		return err
	}
	return p.limitForm()
}

func (p *post) readBody() ([]byte, error) {
	body, err := io.ReadAll(http.MaxBytesReader(p.w, p.r.Body, p.live.cfg.MaxBody))
	return body, unreadable(err)
}

// readForm reads a form that is encoded like a query, unless a middleware has done that. It does not use Request.ParseForm, which has its
// own limit of values, and fails for a query that browsers send as it is, such as ?a=b;c or ?a=50%.
func (p *post) readForm() error {
	if len(p.r.PostForm) > 0 {
		p.form = p.r.PostForm
		return nil
	}
	body, err := p.readBody()
	if err != nil {
		return err
	}
	if len(body) == 0 && p.r.ContentLength > 0 {
		return unreadable(errors.New("a middleware has read the body, and has not parsed it"))
	}
	p.beginForm()
	charset, count := charsetOf(p.r.Header), 0
	for pair := range strings.SplitSeq(string(body), "&") {
		if pair == "" {
			continue
		}
		if count++; count > p.mostValues() {
			return p.tooManyValues()
		}
		name, value, err := unescapePair(pair)
		if err != nil {
			return unreadable(err)
		}
		if err := p.addEncodedValue(name, charset, value, charset); err != nil {
			return err
		}
	}
	return nil
}

// unescapePair returns the two parts of name=value. Its error does not quote them.
func unescapePair(pair string) (name, value string, _ error) {
	name, value, _ = strings.Cut(pair, "=")
	name, wrongName := url.QueryUnescape(name)
	value, wrongValue := url.QueryUnescape(value)
	if wrongName != nil || wrongValue != nil {
		return "", "", errors.New("a % is not followed by two hexadecimal digits")
	}
	return name, value, nil
}

// beginForm gives the request an empty form, in which the application's functions find what addValue adds, and the readable part of the query.
func (p *post) beginForm() {
	p.form = url.Values{}
	p.r.PostForm, p.r.Form = p.form, p.r.URL.Query()
}

// addValue adds a value to the form. In Request.Form it precedes those of the query, as after ParseForm.
func (p *post) addValue(name, value string) {
	p.r.Form[name] = slices.Insert(p.r.Form[name], min(len(p.form[name]), len(p.r.Form[name])), value)
	p.form.Add(name, value)
}

// withoutFiles returns a copy of the request with the values that have arrived, but with no file or handle.
func (p *post) withoutFiles() *post {
	values := maps.Clone(p.form)
	maps.DeleteFunc(values, func(name string, _ []string) bool {
		field, _ := p.input.Field(strings.TrimPrefix(name, viewserver.FieldKept))
		return field.IsFile
	})
	return &post{route: p.route, w: p.w, r: p.r, contentType: p.contentType, form: values, isPartial: true}
}

// decode stores the body in the input that into points to. Fields that cannot be decoded are no error: they are in p.decoded.
func (p *post) decode(into any) (err error) {
	if p.contentType == jsonType {
		err = p.decodeDocument(into)
	} else {
		err = p.decodeForm(into)
	}
	if d, ok := errors.AsType[*actors.InvalidDocument](err); ok {
		e := newError(http.StatusUnprocessableEntity, CodeInvalid, err)
		if p.contentType == jsonType {
			e.Text = ellipsis.Cut(usererror.CleanText(d.Reason, math.MaxInt), 200) // for the author of the program
		}
		return e
	}
	return err
}

func (p *post) decodeDocument(into any) (err error) {
	if _, none := into.(*actors.None); none && len(p.document) == 0 {
		return nil
	}
	if p.edits != nil {
		return p.decodeEditDocument(into)
	}
	p.decoded, err = p.input.DecodeJSON(p.document, p.options(), into)
	return err
}

func (p *post) decodeForm(into any) (err error) {
	options := p.options()
	if p.hasFiles {
		p.openHandles()
		if options.Files, err = p.nameFiles(); err != nil {
			return err
		}
	}
	if p.edits != nil {
		err = p.decodeEditForm(options, into)
	} else {
		p.decoded, err = p.input.Decode(p.form, options, into)
	}
	p.decoded.Problems = slices.Concat(p.attached.problems, p.decoded.Problems) // the first problem of a field is shown
	return err
}

// options returns how the request's values are decoded.
func (p *post) options() form.Options {
	cfg := &p.live.cfg
	return form.Options{
		Location: cfg.Location(p.r), Language: p.live.language(p.r), Browser: leadingTag(p.r.Header.Get("Accept-Language")),
		Ignored: cfg.IgnoredFields, Limit: int(cfg.MaxBody),
	}
}

// unreadable returns the error for a body that could not be read, or nil for nil.
func unreadable(err error) error {
	switch {
	case err == nil, isA[*http.MaxBytesError](err):
		return err
	case errors.Is(err, os.ErrDeadlineExceeded):
		return newError(http.StatusRequestTimeout, CodeTimeout, err)
	}
	return newError(http.StatusBadRequest, CodeMalformed, err)
}

// clip limits how much of a client's text is logged or sent back.
func clip(s string) string {
	if s = usererror.CleanText(s, 200); len(s) > 100 {
		return strings.ToValidUTF8(s[:100], "") + "…"
	}
	return s
}
