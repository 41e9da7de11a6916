package views

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// LazyObject is an [Object] whose page does not wait for it. The page has its HTML without values and components, and a placeholder where
// the first of them belongs. They follow over the page's connection, and then stay current. Objects inside of it are read with the page
// unless they are lazy too.
//
// The Query policy is asked about actors.SnapshotOp when the page is rendered, and its refusal fails the page. It is asked about each
// component before that is sent. If the Subscribe policy refuses the Object, if its row is missing, or if a read or a render fails, the
// placeholder says so. Failures are retried. As with Object, only the Query policy keeps content from a visitor: the link for visitors without
// JavaScript needs no subscription.
//
// Without JavaScript, the placeholder is a link to the same page with the query parameter ls-eager, which waits for all its Objects.
//
// A table, a list or a select whose rows are a component must be inside of the LazyObject too, so that the placeholder fits into it. A form
// may be inside of a component, but a component in a form is an error: the form could be sent without its fields.
func LazyObject[S any](ref actors.Ref[S], opts ...LazyOption) templ.Component {
	l := &laziness{start: "now"}
	for _, opt := range opts {
		opt(l)
	}
	return object(ref, objectKind{lazy: l})
}

// LazyOption is an option of LazyObject.
type LazyOption func(*laziness)

// LazyWhenVisible reads nothing until the Object is about to scroll into view, or the dialog or details around it is opened.
func LazyWhenVisible() LazyOption { return func(l *laziness) { l.start = "visible" } }

// LazyPlaceholder replaces the text "Loading …". The placeholder cannot show values or components. If it has the height of the content, the
// page does not move when that arrives. Give it a text for screen readers.
func LazyPlaceholder(placeholder templ.Component) LazyOption {
	return func(l *laziness) { l.placeholder = placeholder }
}

// laziness is what the options of a LazyObject say.
type laziness struct {
	start       string          // the value of lazyAttribute
	placeholder templ.Component // nil for the default
}

const (
	lazyAttribute    = ` data-ls-lazy="`
	placeholderStart = `<lockstep-placeholder role="status">`
	placeholderEnd   = `</lockstep-placeholder>`
	// eagerParameter in the query of a page makes it wait for its lazy Objects.
	eagerParameter = "ls-eager=1"
	// unreadRevision is the revision of a scope that was not read. It is below that of an actor without stored state, so an update
	// of its parent does not replace content by a placeholder.
	unreadRevision = "-1"
)

var (
	textLoading  = texts.New("Loading …")
	textShowPart = texts.New("Show this part")
	// The client has the same two texts.
	textPartFailed  = texts.New("This part could not be loaded.")
	textPartMissing = texts.New("This part was not found.")
)

// readLazily asks the Query policy about a lazy Object. It returns no state unless the page must contain the content. If that cannot be
// read, failure is the text for the placeholder.
func (f *frame) readLazily(ctx context.Context, def *actors.Definition, id string) (state *decodedState, failure string, err error) {
	if f.page.Reader.Definition(def.Name) == nil {
		mistake.Type(def.Name).ReportNeeded(ctx, f.page.logger())
		return nil, "", &actors.UnknownType{Type: def.Name}
	}
	err = f.page.Reader.MayQuery(rule.AsVisitor(ctx), actors.Request{Type: def.Name, ID: id, Operation: actors.SnapshotOp})
	if err != nil || !f.page.isEager() {
		return nil, "", err
	}
	switch state, err = f.readState(ctx, def, id, false); {
	case err == nil, ctx.Err() != nil, errors.Is(err, actors.ErrUnauthorized), errors.Is(err, actors.ErrUndecided):
		return state, "", err
	case errors.Is(err, actors.ErrNotFound):
		return nil, textPartMissing, nil
	}
	attrs := []any{"type", def.Name, "route", f.page.route(), "error", err}
	if p, ok := errors.AsType[*actors.Panicked](err); ok {
		attrs = append(attrs, "stack", p.Stack)
	}
	f.page.logger().ErrorContext(ctx, "a lazy object could not be read, and its page says so", attrs...)
	return nil, textPartFailed, nil
}

// isEager reports whether the page waits for its next lazy Object.
func (p *rendering) isEager() bool {
	_, query, _ := strings.Cut(p.Address, "?")
	return p.NeededForm != "" || slices.Contains(strings.Split(query, "&"), eagerParameter)
}

// noteForms ends the wait for lazy Objects if the content of one has the form that the page needs.
func (p *rendering) noteForms(content []byte) {
	if p.NeededForm != "" && bytes.Contains(content, []byte(formIDField+p.NeededForm+`"`)) {
		p.NeededForm = ""
	}
}

// eagerAddress returns the address of the page with all its content. It is only a query if possible, because a proxy can have stripped a
// prefix from the path. The answer to a submit has the address of the form's action, so it needs the path.
func (p *rendering) eagerAddress() string {
	path, query, _ := strings.Cut(p.Address, "?")
	if p.Outcome == nil {
		path = ""
	}
	if query != "" {
		query += "&"
	}
	return path + "?" + query + eagerParameter
}

// complete adds the placeholder to the content of an Object that was not read. f is the frame of that content.
func (l *laziness) complete(ctx context.Context, f frame, content []byte, failure string) ([]byte, error) {
	holes, err := f.scope.findHoles(content, f.form != "")
	if err != nil || len(f.scope.targets) == 0 {
		return content, err
	}
	if len(holes) == 0 {
		return nil, errors.New("it has no place for a placeholder, because all its components are inside of elements such as <svg> or <select>: " +
			"show one of those elements with a component")
	}
	var placeholder strings.Builder
	if err := l.writePlaceholder(ctx, f, &placeholder, failure); err != nil {
		return nil, fmt.Errorf("its placeholder: %w", err)
	}
	e := editor{text: content}
	e.replace(holes[0].start, holes[0].end, holes[0].filledWith(placeholder.String()))
	for _, h := range holes[1:] {
		if h.isValue { // a sentence would be misleading without it
			e.replace(h.start, h.end, h.filledWith("…"))
		} else { // the component can fail alone
			e.replace(h.start, h.end, h.filledWith(placeholderStart+placeholderEnd))
		}
	}
	return e.result(), nil
}

// writePlaceholder writes the element in which the client also shows a failure, and the link for browsers without JavaScript.
func (l *laziness) writePlaceholder(ctx context.Context, f frame, w io.Writer, failure string) error {
	text := func(english string) string { return templ.EscapeString(f.page.translate(english)) }
	content, link := l.placeholder, ""
	if failure != "" || content == nil {
		content = templ.Raw(text(cmp.Or(failure, textLoading)))
	}
	if failure == "" && !f.page.pushed {
		link = `<noscript><a rel="nofollow" href="` + templ.EscapeString(f.page.eagerAddress()) + `">` + text(textShowPart) + `</a></noscript>`
	}
	f.scope = nil
	var html strings.Builder
	if err := render(f.in(templ.ClearChildren(ctx)), content, &html); err != nil {
		return err
	}
	// The stylesheet hides an empty placeholder, which would then never come into view.
	_, err := io.WriteString(w, placeholderStart+cmp.Or(html.String(), "<span></span>")+placeholderEnd+link)
	return err
}

// hole is the empty element of a target whose Object was not read.
type hole struct {
	start, end int    // in the content of the Object
	name       string // of the target
	isValue    bool
	parent     string // the name of the element around it, or "" if that is not in the content
	columns    int    // of the row before it, in a table
}

// findHoles returns the holes of a scope in which browsers can show text. It returns an error if a component is part of a form.
func (s *scope) findHoles(content []byte, isInForm bool) (holes []hole, err error) {
	var open openElements
	nested, columns := 0, 0 // the depth of the outermost other scope around the tag, or 0; the cells of the last row
	isIn := func(names ...string) bool {
		return slices.ContainsFunc(open, func(name []byte) bool { return slices.Contains(names, string(name)) })
	}
	for t := range tags(content) {
		text := content[t.start:t.end]
		switch name := string(t.name); {
		case t.closing:
		case name == "table", name == "tr":
			columns = 0
		case name == "td", name == "th":
			columns++
		}
		if nested == 0 && bytes.Contains(text, []byte(scopeAttribute)) {
			nested = len(open) + 1
		}
		if nested == 0 && bytes.HasPrefix(text, []byte("<template"+targetAttribute)) {
			h := hole{start: t.start, end: t.end + len("</template>"), columns: max(columns, 1)}
			h.name, _ = t.attribute(content, "data-ls")
			component, _ := s.names.get(h.name)
			if h.isValue = strings.HasPrefix(component, valuePrefix); !h.isValue && (isInForm || isIn("form")) {
				return nil, fmt.Errorf("component %s.%s is inside of a form, which could be sent before it has arrived: "+
					"put the whole form into the component, or use views.Object", s.def.Name, component)
			}
			if len(open) > 0 {
				h.parent = string(open[len(open)-1])
			}
			if !t.foreign && !isIn("select", "datalist", "colgroup", "template") {
				holes = append(holes, h)
			}
		}
		if open, _ = open.after(t); len(open) < nested {
			nested = 0
		}
	}
	return holes, nil
}

// filledWith returns an element that browsers allow in place of the hole. It has the name of the target, so the clients of all releases
// replace it with the target's HTML.
func (h hole) filledWith(html string) string {
	name, cell := targetAttribute+h.name+`">`, fmt.Sprintf(`<td colspan="%d">%s</td>`, h.columns, html)
	switch h.parent {
	case "table":
		return "<tbody" + name + "<tr>" + cell + "</tr></tbody>"
	case "thead", "tbody", "tfoot":
		return "<tr" + name + cell + "</tr>"
	case "tr":
		return "<td" + name + html + "</td>"
	case "ul", "ol", "menu":
		return "<li" + name + html + "</li>"
	}
	return "<lockstep-part" + name + html + partEnd
}
