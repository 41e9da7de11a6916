package webtest

import (
	"slices"
	"time"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// scope is a part of the page that shows one actor. Its element has the instance and version that it shows, and each place in it has the
// revision of its HTML. The page's lock guards all of it.
type scope struct {
	client     *client
	node       *html.Node // has data-ls-scope
	name       string     // in frames
	number     int64      // of its newest subscribe
	asking     bool       // it belongs into the next subscribe
	subscribed bool       // the newest subscribe was not refused
	answered   bool       // on this connection
	ended      bool       // it is not subscribed any more
	stale      bool       // it waits for a fresh copy of the page
	renewed    bool       // it came from one, and was not accepted yet
	tries      int        // since its last answer
	denied     *html.Node // a copy of what it showed when a rule denied it, until it is answered

	homeless map[string]*wire.Frame // the newest HTML of targets that have no place, by target

	reportedAt   time.Time  // when an activity was last reported for it
	reportedForm *html.Node // whose submit ends that activity, or nil
}

func (s *scope) show(status string) { setAttr(s.node, statusAttr, status) }

// ask makes the scope a part of the next subscribe.
func (s *scope) ask() { s.asking, s.answered, s.ended = true, false, false }

func (s *scope) subscribe() wire.Subscribe {
	return wire.Subscribe{Scope: s.name, Token: attr(s.node, scopeAttr), Version: attr(s.node, versionAttr)}
}

func (s *scope) end(status string) {
	s.ended, s.asking, s.subscribed, s.answered = true, false, false, false
	s.show(status)
}

func (s *scope) places(target string) []*html.Node {
	return slices.DeleteFunc(placesIn(s.node), func(n *html.Node) bool { return attr(n, targetAttr) != target })
}

// answer applies an "ok" frame, whatever the scope shows.
func (s *scope) answer(f *wire.Frame) {
	s.admit()
	instance := ""
	if f.Instance != nil {
		instance = *f.Instance
	}
	limit := parseRevision(string(f.Revision)) // the database has lost what is higher
	if instance != attr(s.node, instanceAttr) {
		limit = 0
	}
	for _, place := range placesIn(s.node) {
		setShown(place, min(revisionOf(place, shownAttr), limit))
	}
	s.answered, s.renewed, s.tries, s.homeless = true, false, 0, nil
	setAttr(s.node, instanceAttr, instance)
	for _, piece := range f.Fragments {
		for _, place := range s.places(piece.Target) {
			s.put(place, piece.HTML, parseRevision(string(piece.Revision)), true)
		}
	}
	setAttr(s.node, versionAttr, f.Version)
	if f.Token != "" {
		setAttr(s.node, scopeAttr, f.Token)
	}
	if f.Missing {
		s.show("gone")
	} else {
		s.showCurrent(f.Behind)
	}
}

// showCurrent shows whether the server could bring an answered scope up to date.
func (s *scope) showCurrent(behind bool) {
	switch {
	case !s.answered:
	case behind:
		s.show("behind")
	default:
		s.show("connected")
	}
}

// refuse handles a "no" frame.
func (s *scope) refuse(f *wire.Frame) {
	s.subscribed, s.answered = false, false
	switch {
	case f.Reason == wire.Stale && !s.renewed:
		s.client.renew(s)
	case f.Reason == wire.Stale && s.tries < 2: // the copy was loaded with newer cookies than the connection has
		s.tries++
		s.renewed = false
		s.after(time.Second, func() { s.client.cut(s.client.conn) })
	case f.Retry:
		s.show("reconnecting")
		after := time.Duration(f.After) * time.Millisecond
		if after > 0 {
			after += time.Duration(s.client.page.random.Float64() * float64(after) / 2)
		} else {
			after = s.client.page.backoff(s.tries)
			s.tries++
		}
		s.after(after, s.ask)
	case f.Reason == wire.Limit:
		s.end("behind")
		s.after(time.Minute, s.ask)
	case f.Reason == wire.Denied:
		s.deny()
	default:
		s.end("gone")
	}
}

// after runs f later, unless the scope has subscribed again by then.
func (s *scope) after(wait time.Duration, f func()) {
	number := s.number
	time.AfterFunc(wait, func() {
		s.client.page.mu.Lock()
		defer s.client.page.mu.Unlock()
		if s.number == number && !s.answered && slices.Contains(s.client.scopes, s) {
			f()
			s.client.settle()
		}
	})
}

// update applies an "f" or "l" frame, which is for all scopes of the page that show its instance.
func (s *scope) update(f *wire.Frame) {
	if !s.answered || f.Instance == nil || *f.Instance != attr(s.node, instanceAttr) {
		return
	}
	revision := parseRevision(string(f.Revision))
	places := s.places(f.Target)
	if older := s.homeless[f.Target]; len(places) == 0 && (older == nil || parseRevision(string(older.Revision)) <= revision) {
		if s.homeless == nil {
			s.homeless = map[string]*wire.Frame{}
		}
		s.homeless[f.Target] = f
		return
	}
	for _, place := range places {
		switch {
		case revisionOf(place, shownAttr) > revision:
			continue
		case f.Type == "l":
			s.patch(place, f, revision)
		default:
			s.put(place, f.HTML, revision, false)
		}
		setAttr(s.node, versionAttr, "")
	}
	for target, f := range s.homeless { // a parent's HTML may have brought places for them
		if len(s.places(target)) > 0 {
			delete(s.homeless, target)
			s.update(f)
		}
	}
}

// put shows new HTML in a place. In an answer, even an older revision replaces a newer one.
func (s *scope) put(place *html.Node, text string, revision int64, answer bool) {
	fresh := s.parse(text, revision, answer)
	if fresh == nil {
		return
	}
	if place == s.node {
		copyAttr(place, fresh, ofScope...)
	}
	s.client.page.keepForms(place, fresh)
	if essence(place) == essence(fresh) {
		takeRevisions(place, fresh)
		return
	}
	keepUntouched(place, fresh)
	replace(place, fresh)
	if place == s.node {
		s.node = fresh
	}
	s.client.page.updates++
}

// parse returns the root element of new HTML. Its places have the revisions of what they show. Where the page already shows something newer
// than the new HTML, that is kept: a parent can be rendered before its child.
func (s *scope) parse(text string, revision int64, answer bool) *html.Node {
	all := parseElements(text)
	if len(all) != 1 {
		s.client.page.t.Errorf("webtest: a browser makes %d elements of this component: HTML does not allow one of its elements inside another: %s",
			len(all), excerpt(text))
		return nil
	}
	fresh := all[0]
	inner := elements(fresh, isTarget)
	for _, place := range inner {
		if scope := scopeAround(place); scope != nil {
			setShown(place, revisionOf(scope, revisionAttr))
		} else {
			setShown(place, revision)
		}
	}
	inner = slices.DeleteFunc(inner, func(n *html.Node) bool { return n == fresh })
	if len(inner) == 0 {
		return fresh
	}
	newest := s.client.page.newestPlaces()
	for _, place := range inner {
		key, scope := placeKey{attr(s.node, instanceAttr), attr(place, targetAttr)}, scopeAround(place)
		if scope != nil {
			key.instance = attr(scope, instanceAttr)
		}
		shown := newest[key]
		if shown == nil || answer && scope == nil || !contains(fresh, place) || revisionOf(shown, shownAttr) <= revisionOf(place, shownAttr) {
			continue
		}
		kept := clone(shown)
		copyAttr(place, kept, ofScope...)
		replace(place, kept)
		if scope = scopeAround(kept); scope != nil {
			setAttr(scope, versionAttr, "")
		}
	}
	return fresh
}

// placeKey identifies what a place shows, apart from the revision.
type placeKey struct{ instance, target string }

// newestPlaces returns the place of each target that has the highest revision.
func (p *Page) newestPlaces() map[placeKey]*html.Node {
	newest := map[placeKey]*html.Node{}
	for _, place := range elements(p.doc, isTarget) {
		if scope := scopeAround(place); scope != nil {
			key := placeKey{attr(scope, instanceAttr), attr(place, targetAttr)}
			if newest[key] == nil || revisionOf(newest[key], shownAttr) < revisionOf(place, shownAttr) {
				newest[key] = place
			}
		}
	}
	return newest
}

// takeRevisions notes that what a place shows is also the HTML of newer revisions. Scopes inside it keep theirs: the server knows what it
// has sent to them.
func takeRevisions(place, fresh *html.Node) {
	revisions := map[string]int64{}
	for _, n := range placesIn(fresh) {
		revisions[attr(n, targetAttr)] = revisionOf(n, shownAttr)
	}
	for _, n := range placesIn(place) {
		if r, ok := revisions[attr(n, targetAttr)]; ok {
			setShown(n, r)
		}
	}
}

// keepUntouched keeps elements with data-ls-keep. They are the same if they have the same id or, without one, the same position.
func keepUntouched(shown, fresh *html.Node) {
	isKept := func(n *html.Node) bool { return has(n, keepAttr) }
	old := elements(shown, isKept)
	for i, n := range elements(fresh, isKept) {
		if id := attr(n, "id"); id != "" {
			i = slices.IndexFunc(old, func(o *html.Node) bool { return attr(o, "id") == id })
		}
		if i >= 0 && i < len(old) && old[i].Data == n.Data && attr(old[i], "id") == attr(n, "id") && n.Parent != nil {
			replace(n, clone(old[i]))
		}
	}
}

// patch applies a change of a list. If the place shows another version than the change expects, the scope asks for all HTML.
func (s *scope) patch(list *html.Node, f *wire.Frame, revision int64) {
	switch attr(list, listAttr) {
	case f.Version: // it has the change already
	case f.Base:
		s.client.page.updates++
		if !s.patchItems(list, f, revision) {
			s.ask()
			return
		}
		setAttr(list, listAttr, f.Version)
	default:
		s.ask()
		return
	}
	setShown(list, revision)
}

// patchItems removes, changes, inserts and moves items. It returns false if one is missing.
func (s *scope) patchItems(list *html.Node, f *wire.Frame, revision int64) bool {
	items := map[string]*html.Node{}
	for n := list.FirstChild; n != nil; n = n.NextSibling {
		if n.Type == html.ElementNode {
			items[attr(n, itemAttr)] = n
		}
	}
	for _, name := range f.Gone {
		if items[name] == nil {
			return false
		}
		list.RemoveChild(items[name])
		delete(items, name)
	}
	for _, c := range f.Changes {
		item := items[c.Item]
		if c.HTML != nil {
			fresh := s.parse(*c.HTML, revision, false)
			switch {
			case fresh == nil:
				return false
			case item != nil:
				s.client.page.keepForms(item, fresh)
				keepUntouched(item, fresh)
				replace(item, fresh)
			}
			item = fresh
			items[c.Item] = item
		}
		if item == nil || item.Parent == nil && c.After == nil {
			return false
		}
		if c.After != nil {
			previous := items[*c.After]
			if *c.After != "" && previous == nil {
				return false
			}
			if item.Parent != nil {
				list.RemoveChild(item)
			}
			next := list.FirstChild
			if previous != nil {
				next = previous.NextSibling
			}
			list.InsertBefore(item, next)
		}
	}
	return true
}
