package topic

// MayGet reports whether the policies were asked since the last change of rights that a view contains. Only then may the page get it.
func (s *Subscription) MayGet(v *View) bool {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.mayGet(v)
}

func (s *Subscription) mayGet(v *View) bool { return v.Snapshot.RightsChanged <= s.askedAfter }

// Allow records that the policies have allowed the subscription, and that all its rights were renewed. v is what Topic.Latest had returned
// before they were asked, and may be nil. An update that has waited for this follows.
func (s *Subscription) Allow(v *View) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if v == nil || s.mayGet(v) {
		return
	}
	s.askedAfter = v.Snapshot.Revision
	if s.view != nil {
		s.allowed, t.late = v, true
		t.wake()
	}
}

// nextView returns the view to which an update brings the subscription. If it may not get the newest one yet, it gets the last one that
// was allowed. Otherwise a page would stand still while rights change faster than its rule answers. Topic.mu is held.
func (s *Subscription) nextView(newest *View) *View {
	next := s.allowed
	s.allowed = nil
	if s.mayGet(newest) {
		next = newest
	}
	if next != nil && s.view.olderThan(next) {
		return next
	}
	return s.view
}

// checkRights makes the pages ask their policies if they may not get the newest view. Topic.mu is held.
func (t *Topic) checkRights() {
	for s := range t.subs {
		if !s.mayGet(t.latest) {
			s.page.CheckRights(s)
		}
	}
}
