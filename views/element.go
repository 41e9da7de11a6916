package views

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// Attributes that mark a target, an item of a list and a scope.
const (
	targetAttribute = ` data-ls="`
	itemAttribute   = ` data-ls-item="`
	scopeAttribute  = ` data-ls-scope="`
)

// element is the HTML of a component without its name and token. The zero value is a component that shows nothing.
type element struct {
	html []byte     // exactly one element
	tag  int        // where the name of the first tag ends in html: attributes are inserted here
	list *wire.List // of a list, instead of html
}

// write writes the element as the target of that name.
func (e element) write(w io.Writer, name string) error {
	switch {
	case e.list != nil:
		_, err := io.WriteString(w, e.list.HTML())
		return err
	case e.html == nil:
		_, err := io.WriteString(w, wire.Empty(name))
		return err
	}
	return insert(w, e.html, e.tag, targetAttribute+name+`"`)
}

// insert writes text with more in it at the index at.
func insert(w io.Writer, text []byte, at int, more string) error {
	_, err := w.Write(text[:at])
	if err == nil {
		_, err = io.WriteString(w, more)
	}
	if err == nil {
		_, err = w.Write(text[at:])
	}
	return err
}

// rootOf returns the only element in text, without the white space and comments around it. If text has no element, the result is
// the zero value. Two elements, or text beside the element, are an error.
func rootOf(text []byte) (element, error) {
	text, err := trimStart(text)
	if err != nil || len(text) == 0 {
		return element{}, err
	}
	size, err := elementLength(text)
	if err != nil {
		return element{}, err
	}
	text = text[:size]
	tag := nameEnd(text)
	switch {
	case bytes.HasPrefix(text[tag:], []byte(targetAttribute)):
		return element{}, errors.New("its root element is that of another component or a value: put an element around it")
	case bytes.HasPrefix(text[tag:], []byte(scopeAttribute)):
		return element{}, errors.New("its root element is that of a views.Object: put an element around it")
	}
	return element{html: text, tag: tag}, nil
}

// The element around a component that is not exactly one element. It has no box, see static/lockstep.css.
const partStart, partEnd = "<lockstep-part>", "</lockstep-part>"

// partOf returns text as one element. If it is not, it gets a <lockstep-part> around it.
func partOf(text []byte) (element, error) {
	root, err := rootOf(text)
	if err == nil {
		return root, nil
	}
	text = bytes.TrimSpace(text)
	part := slices.Concat([]byte(partStart), text, []byte(partEnd))
	if !isComplete(part) {
		return element{}, errors.New("one of its elements is not closed, or an end tag has no start tag")
	}
	if text, nothing := trimStart(text); nothing == nil {
		if first := firstTag(text); parentOf(first) != "" {
			return element{}, fmt.Errorf("%w. Browsers allow <%s> only in certain elements: put a <%s> around it, or show several with a views.List",
				err, first, parentOf(first))
		}
	}
	return element{html: part, tag: len(partStart) - 1}, nil
}

// nameEnd returns where the name of the start tag ends with which text begins.
func nameEnd(text []byte) int {
	end := 1
	for end < len(text) && !isSpace(text[end]) && text[end] != '/' && text[end] != '>' {
		end++
	}
	return end
}

// finish prepares HTML for browsers. They ignore a newline directly after <pre> and <textarea>, so finish doubles it. It returns an
// error that names the fix if there is a target in a place where browsers drop its element. Call it once, for the outermost element.
func (s *scope) finish(text []byte) ([]byte, error) {
	if !bytes.Contains(text, []byte(targetAttribute)) && !bytes.Contains(text, []byte(">\n")) {
		return text, nil // most components have neither, and reading their tags takes a tenth of a render
	}
	var out []byte
	copied := 0
	option := false // inside of an <option>
	for t := range tags(text) {
		switch string(t.name) {
		case "option":
			option = !t.closing
			continue
		case "select", "datalist": // end an <option> without an end tag
			option = false
		}
		if t.closing {
			continue
		}
		place, content := "", text[t.start:t.end]
		switch name := string(t.name); {
		case t.foreign && (name == "span" || name == "lockstep-part"):
			place = "svg"
		case option:
			place = "option"
		case t.foreign:
		case name == "title":
			place, content = "title", text[t.end:t.end+textLength(text[t.end:], t.name)]
		case name == "textarea":
			place, content = "textarea", text[t.end:t.end+textLength(text[t.end:], t.name)]
		}
		if place != "" {
			if err := s.checkPlace(content, place); err != nil {
				return nil, err
			}
		}
		if (place == "textarea" || string(t.name) == "pre") && t.end < len(text) && text[t.end] == '\n' {
			out = append(append(out, text[copied:t.end]...), '\n')
			copied = t.end
		}
	}
	if copied == 0 {
		return text, nil
	}
	return append(out, text[copied:]...), nil
}

// checkPlace returns an error if there is a target in content, which is inside of an element that cannot contain it.
func (s *scope) checkPlace(content []byte, place string) error {
	_, name, found := bytes.Cut(content, []byte(targetAttribute))
	if !found {
		return nil
	}
	name, _, _ = bytes.Cut(name, []byte(`"`))
	what := "a component"
	if component, ok := s.names.get(string(name)); ok {
		what = s.def.Name + "." + strings.TrimPrefix(component, valuePrefix)
	}
	if place == "svg" {
		return fmt.Errorf("%s is inside of <svg>, where browsers ignore HTML elements: show it with a component that has a <tspan> as its root element", what)
	}
	return fmt.Errorf("%s is inside of <%s>, which can contain only text: show it with a component that has the whole <%s> as its root element", what, place, place)
}
