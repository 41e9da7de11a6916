package topic

import (
	"bytes"
	"slices"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// permitted is the only check of rights. It returns h if the recorded answers of the Query policy allow it, and otherwise the target
// without content. Without h, it judges what the place shows, and returns nil if that may stay. decided is false if the policy has not
// been asked about all that is in h. Topic.mu is held.
func (s *Subscription) permitted(v *View, p *Place, h *HTML) (_ *HTML, decided bool) {
	inner := p.shown.inner()
	if h != nil {
		inner = h.inner()
	}
	if !s.mayShow(p) {
		return v.empty(p.Target, nil), true
	}
	for _, operation := range inner.required() {
		allowed, known := s.right(operation)
		if !known {
			return nil, false
		}
		if !allowed {
			return v.empty(p.Target, inner), true
		}
	}
	return h, true
}

// send gives a place new HTML: it checks the rights, compares with what the page shows, and queues the shortest frame that the page can
// apply. Updates, retries and changed rights all end here. Topic.mu is held, and the caller flushes the outbox.
func (s *Subscription) send(p *Place, rendered *HTML) {
	if s.view == nil || s.suspended || !p.answered || rendered != nil && rendered.revision < p.revision {
		return
	}
	h, decided := s.permitted(s.view, p, rendered)
	if !decided {
		s.page.Render(s, p) // which asks the policy
	}
	if h == nil {
		return
	}
	before := p.shown
	p.shown, p.revision = s.affordable(p, h.content), h.revision
	if rendered != nil || !s.mayShow(p) {
		s.setFailed(p, false)
		if p.due = p.due && h.revision < s.view.Snapshot.Revision; p.due { // commits came during the render
			s.page.Render(s, p)
		}
	}
	if h.equals(before) {
		p.shown = p.shown.with(before.items)
	} else {
		s.page.Outbox().Update(&p.slot, func(replacing bool) *socket.Frame {
			if !replacing {
				p.base, p.baseFramed = before, p.framed
			}
			d := h.deliveryTo(p.base, s.client, p.baseFramed, s.Topic.topics.texts)
			if p.shown == h.content { // otherwise the hub does not remember the items
				p.shown = d.shown
			}
			return d.frame
		})
		p.framed, s.sent = s.client.Differences, max(s.sent, h.revision)
	}
	s.Topic.noteSent()
	if p.framed {
		s.Topic.topics.texts.keep(h)
	}
}

// Deliver sends HTML that the page has rendered after Page.Render. It is nil if the viewer may not see the target. The caller flushes
// the outbox.
func (s *Subscription) Deliver(p *Place, h *HTML) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	s.send(p, h)
}

// Fail records that the page could not render a place after Page.Render.
func (s *Subscription) Fail(p *Place) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	s.setFailed(p, p.due)
}

func (s *Subscription) setFailed(p *Place, failed bool) {
	if p.failed != failed {
		p.failed = failed
		s.page.ReportBehind()
	}
}

// maxOwnItems limits the items of lists that are remembered for one subscription alone. Longer lists are sent as a whole.
const maxOwnItems = 8192

// affordable returns the content for the record of a place. That of a list lacks its items if they are too many; Topic.mu is held.
func (s *Subscription) affordable(p *Place, c *content) *content {
	if c.list == nil || p.Target.isShared() {
		return c
	}
	items := c.list.Len()
	for _, other := range s.places {
		if other != p && !other.Target.isShared() && other.shown != nil && other.shown.list != nil {
			items += other.shown.list.Len()
		}
	}
	if items > maxOwnItems {
		return &content{sum: c.sum, nesting: c.nesting}
	}
	return c
}

// Answer is the answer to the subscribe of one scope.
type Answer struct {
	Frame      wire.Frame // with the number, the name of the scope and a new token
	Client     Client
	Version    string // that the scope shows
	IsVerified bool   // the scope shows the HTML that was rendered for its viewer or group, according to its digest
	View       *View
	Places     []*Place
	HTML       []*HTML // for each place; nil if it was not rendered
	Failed     []*Place
	Earlier    *Record // of the scope at the end of the page's last poll, or nil
}

// Outcome is what became of an Answer.
type Outcome struct {
	Bytes    int  // of HTML
	News     bool // it has something that the page did not show
	Behind   bool // it told the page so
	TooLarge bool // it was not queued
}

// Answer queues the answer to a subscribe, after which the scope gets updates. It contains HTML unless the scope shows the version
// already, or gets updates from Answer.Earlier on. It queues nothing if Page.Answer or Page.Refuse was called, which answer the scope instead.
func (s *Subscription) Answer(a Answer) (o Outcome) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.ended || a.View.epoch != t.epoch {
		return o
	}
	if a.Frame.Missing && !t.isQuery {
		if t.latest.Snapshot.State != nil { // it was stored after the view was chosen
			s.restart()
			return o
		}
		s.awaitsState = true
	}
	version := ""
	if len(a.Failed) == 0 {
		version = s.version(a.View, a.Places, func(i int) *nesting { return a.HTML[i].innerOrNil() })
	}
	isCurrent := version != "" && version == a.Version
	for i, p := range a.Places {
		a.HTML[i], _ = s.permitted(a.View, p, a.HTML[i])
	}
	resumes := a.Earlier.fits(&a, isCurrent)
	var pieces []byte
	var spans []socket.Span
	for i, p := range a.Places {
		if h := a.HTML[i]; h != nil && !isCurrent && !resumes {
			e := h.encoded()
			pieces = wire.AppendPiece(pieces, p.Target.Name, wire.Rev(h.revision), e.json)
			spans = e.appendSpan(spans, pieces)
			t.noteSent()
		}
	}
	if len(pieces) > t.topics.cfg.MaxAnswer {
		return Outcome{TooLarge: true}
	}
	if s.client = a.Client; s.view == nil {
		s.view = a.View
	}
	for i, p := range a.Places {
		s.recordAnswer(p, a.View, a.HTML[i], isCurrent && !a.IsVerified, slices.Contains(a.Failed, p))
	}
	o = Outcome{Bytes: len(pieces), News: len(pieces) > 0 || a.Frame.Missing && !isCurrent, Behind: s.isBehind(a.Places)}
	a.Frame.Version, a.Frame.Behind = s.withDigest(version, a.Places), o.Behind
	s.sent = max(s.sent, a.View.Snapshot.Revision)
	if !resumes || !a.Earlier.makesRedundant(&a, isCurrent) {
		s.page.Outbox().Reply(answerFrame(a.Frame, pieces, spans))
	}
	if resumes {
		s.resume(&a, isCurrent)
	}
	if s.view.olderThan(t.current) || slices.ContainsFunc(a.Places, func(p *Place) bool { return p.due && p.Target.isShared() }) {
		t.late = true
		t.wake()
	}
	return o
}

// answerFrame returns an "ok" frame, and takes over the spans, whose positions are those in pieces.
func answerFrame(f wire.Frame, pieces []byte, spans []socket.Span) *socket.Frame {
	payload := wire.AppendAnswerFrame(nil, f, pieces)
	offset := bytes.LastIndexByte(payload, ']') - len(pieces) // only booleans follow the array of pieces
	for i := range spans {
		spans[i].Start += offset
		spans[i].End += offset
	}
	return socket.NewFrame(payload, spans...)
}

// recordAnswer records what a place shows after an answer from a view. If another scope has the place too and may show something else, the
// record becomes unknown, so that the next HTML is sent in any case. isAssumed means that only its version says what the scope shows.
// Topic.mu is held.
func (s *Subscription) recordAnswer(p *Place, v *View, h *HTML, isAssumed, failed bool) {
	var shown *content
	switch {
	case h == nil && (failed || !p.Target.isShared() || v != s.view):
		shown = unknown(nil)
	case h == nil: // the first update that needs to know renders the view
	case isAssumed && !p.Target.isShared() && h.list == nil && !h.isEmpty: // the page was rendered for another request of the viewer
		shown = unknown(h.inner())
	default:
		shown = s.affordable(p, h.content)
	}
	due := failed || v != s.view
	if p.answered {
		due = due || p.due
		if due || !p.Target.isShared() && !shown.equals(p.shown) {
			shown = unknown(shown.inner())
		} else if shown == nil {
			shown = p.shown
		}
	}
	p.shown, p.base, p.framed, p.baseFramed = shown, nil, false, false
	p.revision, p.job = max(p.revision, v.Snapshot.Revision), nil
	p.answered, p.due, p.failed = true, due, failed || p.failed && due
	if due && !failed && !p.Target.isShared() {
		s.page.Render(s, p)
	}
}
