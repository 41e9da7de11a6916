package webdriver

// act performs actions of the user with one input device.
func (p *Page) act(kind string, actions ...map[string]any) {
	p.t.Helper()
	device := map[string]any{"type": kind, "id": kind, "actions": actions}
	p.driver.PerformActions(map[string]any{"actions": []any{device}})
}

// Click moves the mouse to the middle of the first element that matches and clicks.
func (p *Page) Click(selector string) {
	p.t.Helper()
	p.act("pointer", p.over(selector), map[string]any{"type": "pointerDown", "button": 0}, map[string]any{"type": "pointerUp", "button": 0})
}

// Press presses the left mouse button over the first element that matches.
func (p *Page) Press(selector string) {
	p.t.Helper()
	p.act("pointer", p.over(selector), map[string]any{"type": "pointerDown", "button": 0})
}

// Release moves the mouse over the first element that matches and releases the left button.
func (p *Page) Release(selector string) {
	p.t.Helper()
	p.act("pointer", p.over(selector), map[string]any{"type": "pointerUp", "button": 0})
}

// over scrolls an element into view and returns the action that moves the mouse to it.
func (p *Page) over(selector string) map[string]any {
	p.t.Helper()
	var at struct{ X, Y int }
	p.Eval(`(() => {
		const e = `+query(selector)+`
		let r = e.getBoundingClientRect()
		if (r.top < 0 || r.left < 0 || r.bottom > innerHeight || r.right > innerWidth) {
			e.scrollIntoView({block: "center", inline: "center", behavior: "instant"})
			r = e.getBoundingClientRect()
		}
		return {x: Math.round(r.x + r.width / 2), y: Math.round(r.y + r.height / 2)}
	})()`, &at)
	return map[string]any{"type": "pointerMove", "x": at.X, "y": at.Y}
}

// Type types text into the first element that matches, key by key. If the element does not have the focus, it gets it first, with the
// caret at the end of its text.
func (p *Page) Type(selector, text string) {
	p.t.Helper()
	p.Eval(`(e => {
		if (document.activeElement === e) return
		e.focus()
		if (e.isContentEditable) getSelection().selectAllChildren(e), getSelection().collapseToEnd()
		else try { e.setSelectionRange(e.value.length, e.value.length) } catch {} // number fields have no caret position
	})(`+query(selector)+`)`, nil)
	p.Keys(text)
}

// special has WebDriver's names of keys that are not letters.
var special = map[rune]string{'\b': "\uE003", '\t': "\uE004", '\r': "\uE007", '\n': "\uE007", '\x1b': "\uE00C"}

// Keys types into the element that has the focus. The text may contain \b, \t, \r and \x1b for backspace, tab, return and escape.
func (p *Page) Keys(keys string) {
	p.t.Helper()
	actions := []map[string]any{} // the driver refuses null
	for _, key := range keys {
		name, ok := special[key]
		if !ok {
			name = string(key)
		}
		actions = append(actions, map[string]any{"type": "keyDown", "value": name}, map[string]any{"type": "keyUp", "value": name})
	}
	p.act("key", actions...)
}
