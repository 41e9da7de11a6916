package topic

import "time"

// tidyAfter is how long a topic keeps what it has made in order to send HTML. Most pages get that at once, and most topics then rest for long.
const tidyAfter = 2 * time.Second

// noteSent plans the next tidy; t.mu is held.
func (t *Topic) noteSent() {
	if !t.isUntidy {
		t.isUntidy = true
		t.topics.untidy.Set(&t.tidyAlarm, t, time.Now().Add(tidyAfter))
	}
}

// tidy frees all copies of the HTML that pages have got, except for the compressed one that their next difference needs. A page that comes
// later has the HTML rendered again.
func (t *Topic) tidy() {
	for c, plain := range t.dropCopies() {
		packed := plain.pack(t.topics.texts)
		t.mu.Lock()
		c.text = packed
		t.mu.Unlock()
	}
}

// dropCopies returns the texts that all viewers share. Those of groups and of single viewers could be too many to compress.
func (t *Topic) dropCopies() map[*content]*text {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.isUntidy = false
	texts := map[*content]*text{}
	for s := range t.subs {
		for _, p := range s.places {
			if p.base != nil && !s.page.Outbox().IsWaiting(&p.slot) {
				p.base = nil
			}
			if c := p.shown; c != nil && c.text != nil && p.Target.isShared() {
				texts[c] = c.text
			}
		}
	}
	for _, v := range [...]*View{t.current, t.latest} { // older ones go with the last page that shows them
		if v != nil {
			v.dropRendered()
		}
	}
	return texts
}

// dropRendered forgets the HTML of a view. A list only loses its encoding, because pages refer to its items.
func (v *View) dropRendered() {
	v.mu.Lock()
	defer v.mu.Unlock()
	for key, r := range v.rendered {
		switch {
		case r.html == nil:
		case r.html.list != nil:
			r.html.encoding.Store(nil)
		default:
			delete(v.rendered, key)
			if key.target.isShared() && v.droppedContent(key.target) == nil {
				v.dropped = append(v.dropped, droppedHTML{key.target, r.html.content})
			}
		}
	}
	if len(v.rendered) == 0 {
		v.rendered = nil
	}
}

// droppedHTML is what is left of a shared target's first render from a view. A later render can differ if the component reads the clock.
type droppedHTML struct {
	target  *Target
	content *content
}

// droppedContent returns nil if the view has dropped no HTML of the target; v.mu is held.
func (v *View) droppedContent(at *Target) *content {
	for _, d := range v.dropped {
		if d.target == at {
			return d.content
		}
	}
	return nil
}

// contentOf returns what the pages of a view show of a shared target, or nil if that cannot be rendered.
func (v *View) contentOf(t *Topic, at *Target) *content {
	v.mu.Lock()
	c := v.droppedContent(at)
	v.mu.Unlock()
	if c != nil {
		return c
	}
	h, err := v.Shared(t.topics.ctx, t, at, "")
	if err != nil {
		return nil
	}
	return h.content
}
