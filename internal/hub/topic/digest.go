package topic

import (
	"slices"
	"strconv"
)

// The HTML for a viewer or a group can change without a commit, for example with the viewer's role. So the version that the hub gives a
// scope with such components ends with DigestMark and a digest of their HTML. The next connection renders them for its own viewer, and
// compares. The version in a page that was just rendered has no digest.
const DigestMark = "~"

// withDigest adds the digest of what the places show to their version; Topic.mu is held.
func (s *Subscription) withDigest(version string, places []*Place) string {
	if version == "" || !slices.ContainsFunc(places, func(p *Place) bool { return !p.Target.isShared() }) {
		return version
	}
	return version + DigestMark + s.digest(places, func(i int) *content { return places[i].shown })
}

// Digest returns the digest that a scope has if it shows the HTML of an answer.
func (s *Subscription) Digest(a *Answer) string {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.digest(a.Places, func(i int) *content {
		if h, _ := s.permitted(a.View, a.Places[i], a.HTML[i]); h != nil {
			return h.content
		}
		return nil
	})
}

// digest combines the sums of the places that are not shared. Those that the viewer may not see are part of the version. Unknown HTML has
// the sum 0, which no render has. Topic.mu is held.
func (s *Subscription) digest(places []*Place, shown func(i int) *content) string {
	const prime = 1099511628211 // of FNV
	var sum uint64
	for i, p := range places {
		sum *= prime
		if c := shown(i); c != nil && !p.Target.isShared() && s.mayShow(p) {
			sum += c.sum
		}
	}
	return strconv.FormatUint(sum|1<<63, 36) // always 13 digits, so the length of a frame says nothing about the HTML (C9)
}
