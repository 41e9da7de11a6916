package firefoxtest

// Click moves the mouse to the middle of the first element that matches and clicks.
func (p *Page) Click(selector string) {
	p.t.Helper()
	p.common.Click(selector)
}

// Press presses the left mouse button over the first element that matches.
func (p *Page) Press(selector string) {
	p.t.Helper()
	p.common.Press(selector)
}

// Release moves the mouse over the first element that matches and releases the left button.
func (p *Page) Release(selector string) {
	p.t.Helper()
	p.common.Release(selector)
}

// Type types text into the first element that matches, key by key. If the element does not have the focus, it gets it first, with the
// caret at the end of its text.
func (p *Page) Type(selector, text string) {
	p.t.Helper()
	p.common.Type(selector, text)
}

// Keys types into the element that has the focus. The text may contain \b, \t, \r and \x1b for backspace, tab, return and escape.
func (p *Page) Keys(keys string) {
	p.t.Helper()
	p.common.Keys(keys)
}
