package views

import (
	"bytes"
	"strings"
)

// reportShadowRoot logs once that the component renders a declarative shadow root. Browsers attach those only while they load a page, so
// updates do not change their content.
func (c *Component) reportShadowRoot(page *rendering, el element) {
	if !c.hasShadowRoot.Load() && el.declaresShadowRoot(c.renders.Load()) && c.hasShadowRoot.CompareAndSwap(false, true) {
		page.reportMistake("a component has a <template shadowrootmode>, whose content updates do not change: "+
			"put what changes beside the template and show it through a <slot>, or put the shadow root's element around the component",
			"component", c.def.Name+"."+c.name)
	}
}

// declaresShadowRoot reports whether the element contains a declarative shadow root. A push of a long list renders few of its items, so
// after its first renders, a list is searched only now and then.
func (e element) declaresShadowRoot(renders uint32) bool {
	if e.list == nil {
		return hasShadowTemplate(e.html)
	}
	if renders > listSearchInterval && renders%listSearchInterval != 0 {
		return false
	}
	for _, item := range e.list.Items {
		if strings.Contains(item.HTML, templateStart) && hasShadowTemplate([]byte(item.HTML)) {
			return true
		}
	}
	return false
}

const (
	templateStart      = "<template"
	listSearchInterval = 64 // renders
)

// hasShadowTemplate reports whether text has a <template> with the attribute shadowrootmode. It reads only the start tags of templates.
func hasShadowTemplate(text []byte) bool {
	for {
		start := bytes.Index(text, []byte(templateStart))
		if start < 0 {
			return false
		}
		t, ok := readTag(text, start)
		if !ok {
			return false
		}
		if string(t.name) == "template" && hasShadowRootMode(text[start+len(templateStart):t.end-1]) {
			return true
		}
		text = text[t.end:]
	}
}

// hasShadowRootMode reports whether one of the attributes of a start tag is shadowrootmode.
func hasShadowRootMode(attributes []byte) bool {
	for at := 0; at < len(attributes); {
		if isSpace(attributes[at]) {
			at++
			continue
		}
		end := attributeEnd(attributes, at)
		name, _, _ := bytes.Cut(attributes[at:end], []byte("="))
		if bytes.EqualFold(bytes.TrimSpace(name), []byte("shadowrootmode")) {
			return true
		}
		at = end
	}
	return false
}
