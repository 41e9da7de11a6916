package topic

import "slices"

// Record is what the places of a scope show after the answer to a poll. With it, the page's next poll gets updates in place of all HTML, as
// if the connection had lasted. A Record never changes, and refers to no topic.
type Record struct {
	instance string
	revision int64  // the highest that the page has got
	version  string // "" if something was still to come
	behind   bool
	places   []recordedPlace // in the order of the scope's places
}

type recordedPlace struct {
	name   string
	shown  *content // nil: what version renders
	framed bool
}

// Suspend makes the subscription send no further updates.
func (s *Subscription) Suspend() {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	s.suspended = true
}

// Record returns what a scope with these places shows. Call it after Suspend, when the outbox was written. version is the result of Version,
// and behind is what the client was told. It returns nil if the subscription has ended, which drops frames.
func (s *Subscription) Record(places []*Place, version string, behind bool) *Record {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	if s.view == nil {
		return nil
	}
	r := &Record{instance: s.view.Snapshot.Instance, revision: s.sent, version: version, behind: behind}
	for _, p := range places {
		recorded := recordedPlace{name: p.Target.Name, framed: p.framed}
		if p.shown != nil {
			recorded.shown = new(*p.shown) // the next poll may have another topic, whose lock does not guard the original
		}
		r.places = append(r.places, recorded)
	}
	return r
}

// Size estimates the bytes that the record keeps in memory if it shares nothing.
func (r *Record) Size() int {
	const overhead = 150 // of the record, and of each place
	size := overhead * (1 + len(r.places))
	for _, p := range r.places {
		if c := p.shown; c != nil {
			size += c.text.bytes() + c.items.Size() + c.list.Size()
		}
	}
	return size
}

// fits reports whether updates can bring a scope from the record, which may be nil, to an answer. Topic.mu is held.
func (r *Record) fits(a *Answer, isCurrent bool) bool {
	switch {
	case r == nil || a.Frame.Missing || len(a.Failed) > 0:
		return false
	case r.instance != a.View.Snapshot.Instance || r.revision > a.View.Snapshot.Revision: // the page would ignore the updates
		return false
	case isCurrent && r.version != a.Version, !isCurrent && slices.Contains(a.HTML, nil):
		return false
	}
	// A place that is in another scope too has one record for both.
	return slices.EqualFunc(r.places, a.Places, func(was recordedPlace, p *Place) bool {
		return was.name == p.Target.Name && p.scopes == 1 && !p.answered
	})
}

// makesRedundant reports whether the "ok" frame of an answer that fits would tell the client nothing beside the updates that follow it.
func (r *Record) makesRedundant(a *Answer, isCurrent bool) bool {
	if isCurrent || a.Frame.Token != "" || a.Frame.Behind || r.behind {
		return false
	}
	isUnchanged := slices.EqualFunc(r.places, a.HTML, func(was recordedPlace, h *HTML) bool { return h.equals(was.shown) })
	return !isUnchanged // an answer to a poll has at least one frame, which shows the client that the server is alive
}

// resume gives the places of a scope their earlier records, and sends what has changed since. Topic.mu is held.
func (s *Subscription) resume(a *Answer, isCurrent bool) {
	for i, p := range a.Places {
		switch was := a.Earlier.places[i]; {
		case was.shown != nil:
			p.shown, p.framed = was.shown, was.framed
		case !isCurrent:
			p.shown = unknown(nil)
		}
		if !isCurrent {
			s.send(p, a.HTML[i])
		}
	}
}
