package webtest

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
)

// This file decides when the client sends a submit, with which key and how often, as machine.js and post.js in
// static/src/submits do.

const (
	tryHeader = "Lockstep-Try" // web/handle.go describes its values

	retries    = 3 // of a request without an answer
	asks       = 5 // further requests for the result of a stored message
	allTries   = 30 * time.Second
	untilShown = 10 * time.Second // for which an accepted submit waits for its commit to show
)

// status is how a submit has ended.
type status string

const (
	accepted status = "accepted"
	refused  status = "refused"
	notKnown status = "unknown"
)

// passing is how far the other submits of a queue have gone on while one was not known. They may have undone its effect.
type passing int

const (
	notPassed       passing = iota
	passedByRequest         // another one was sent
	passedByAnswer          // another one got an answer, so this one is only sent again if the visitor asks for it
)

// attempt is a submit from the moment at which the visitor sends it until its outcome. A submit that is sent again has another attempt.
// The fields below done are valid when it is closed.
type attempt struct {
	*submit
	before   []*attempt    // of its queue, and the autosaves if it is none itself
	released chan struct{} // closed when the next one of the queue can follow, or never will
	isKnown  bool          // valid then
	isLast   bool          // no other has joined its queue since
	followed bool          // its form was submitted again before it ended

	done          chan struct{}
	status        status
	wasDoneBefore bool // the server had stored it before other submits of its queue went on
	answer        Answer
	leave         func() // shows the next page, or is nil; it can fail the test, so it is for the test's goroutine
}

// start begins to send a submit; the page's lock is held. If it repeats or corrects one that is not known, it takes the key and the place
// of that one, and the others of that queue are sent again too. It returns the submit's attempt, and all that it has begun in their order.
// A second click begins none, and has the attempt of the first.
func (s *submit) start() (own *attempt, all []*attempt) {
	p := s.page
	for _, a := range p.attempts {
		if isBusy := a.status == "" || a.status == accepted; isBusy && a.isLast && a.equals(s) && !s.counts {
			return a, nil
		}
	}
	all = s.resendAutosaves()
	earlier := s.findUnknown()
	if earlier != nil && !s.counts {
		s.isCorrection = earlier.mayBeStored && (earlier.isCorrection || !earlier.equals(s))
		if earlier.mayBeStored && earlier.equals(s) {
			s.repeatTokens(earlier)
		}
		s.mayBeStored, s.passed = earlier.mayBeStored, earlier.passed
		s.set(keyField, earlier.values().Get(keyField))
		all = append(all, p.sendAgain(earlier, s)...)
		return all[slices.IndexFunc(all, func(a *attempt) bool { return a.submit == s })], all
	}
	if earlier != nil && earlier.waitsForQueue() { // a click that counts does not pass the earlier ones
		all = append(all, p.sendAgain(earlier, earlier)...)
	}
	s.set(keyField, s.newKey())
	own = s.enqueue()
	return own, append(all, own)
}

// resendAutosaves sends the autosaves again that have not reached the server, if s is a submit of the visitor. Its handler must find them
// committed (S48).
func (s *submit) resendAutosaves() (all []*attempt) {
	s.page.unknown = slices.DeleteFunc(s.page.unknown, func(other *submit) bool {
		isDue := !s.isAutomatic && other.isAutomatic && other.isUnreached
		if isDue {
			all = append(all, other.enqueue())
		}
		return isDue
	})
	return all
}

// findUnknown returns the newest submit that is not known and equals s, or else the newest that s corrects, or nil.
func (s *submit) findUnknown() (corrected *submit) {
	for _, earlier := range slices.Backward(s.page.unknown) {
		if earlier.equals(s) {
			return earlier
		}
		if corrected == nil && earlier.origin != "" && earlier.origin == s.origin {
			corrected = earlier
		}
	}
	return corrected
}

// equals reports whether two submits have the same form, address, values and files. Their tokens can differ, unless the visitor has
// resolved a conflict in between.
func (s *submit) equals(other *submit) bool {
	entries := func(parts []part) []part {
		return slices.DeleteFunc(slices.Clone(parts), func(p part) bool { return p.name == keyField || isToken(p.name) })
	}
	isEqual := func(a, b part) bool {
		return a.name == b.name && a.value == b.value && (a.file == nil || b.file == nil || bytes.Equal(a.file.Content, b.file.Content))
	}
	return s.form == other.form && s.action.String() == other.action.String() && s.choices == other.choices &&
		slices.EqualFunc(entries(s.parts), entries(other.parts), isEqual)
}

// waitsForQueue reports whether a submit that is not known is sent again with the others of its queue.
func (s *submit) waitsForQueue() bool {
	return !s.isUnsettled && !s.needsUser && s.passed != passedByAnswer
}

// sendAgain sends a submit in the place of one that is not known, and with it the others of its queue, unless the visitor has gone on
// without them.
func (p *Page) sendAgain(earlier, replacement *submit) (all []*attempt) {
	p.unknown = slices.DeleteFunc(p.unknown, func(other *submit) bool {
		switch {
		case other == earlier:
			all = append(all, replacement.enqueue())
		case other.waitsForQueue() && other.sharesQueue(earlier):
			all = append(all, other.enqueue())
		default:
			return false
		}
		return true
	})
	return all
}

// newKey returns a random key with the visitor and the user for whom the form was rendered; the page's lock is held.
func (s *submit) newKey() string {
	ofPage := userOf(s.page.doc)
	user, isNamed := s.page.formUsers[s.form.id]
	if !isNamed || ofPage != "" && user != ofPage { // the entries of a page that has a user never pass to another one
		user = cmp.Or(strings.Split(s.values().Get(keyField)+".", ".")[1], ofPage)
	}
	start, _, _ := strings.Cut(s.values().Get(keyField), ".")
	_, visitor, _ := strings.Cut(start, "~")
	isVisitor := func(n *html.Node) bool { return n.Data == "meta" && attr(n, "name") == "lockstep-visitor" }
	if metas := elements(s.page.doc, isVisitor); start == "" && len(metas) > 0 {
		visitor = attr(metas[0], "content")
	}
	return strings.TrimSuffix(rand.Text()+"~"+visitor, "~") + "." + user
}

// instance returns the instance of the actor around the form, which is "" until its first commit. It returns false outside of any Object.
func (s *submit) instance() (string, bool) {
	scope := s.scope
	if form := s.formIn(s.page.doc); form != nil {
		scope = scopeAround(form)
	}
	if scope == nil {
		return "", false
	}
	return attr(scope, instanceAttr), true
}

// sharesQueue reports whether two submits keep their order. Those of an actor without an instance do so with those of all actors.
func (s *submit) sharesQueue(other *submit) bool {
	a, aInObject := s.instance()
	b, bInObject := other.instance()
	return aInObject == bInObject && (a == b || a == "" || b == "")
}

// enqueue begins an attempt, and removes the messages about earlier ones; the page's lock is held.
func (s *submit) enqueue() *attempt {
	p := s.page
	a := &attempt{submit: s, isLast: true, released: make(chan struct{}), done: make(chan struct{})}
	for _, other := range p.attempts {
		other.followed = other.followed || other.form.isSameForm(s.form)
		other.isLast = other.isLast && !other.sharesQueue(s)
		if (other.sharesQueue(s) || other.isAutomatic && !s.isAutomatic) && !isClosed(other.released) {
			a.before = append(a.before, other)
		}
	}
	s.passed = min(s.passed, passedByRequest)
	if !s.mayBeStored {
		s.passed = notPassed
	}
	s.isUnsettled, p.attempts = false, append(p.attempts, a)
	if form := s.formIn(p.doc); form != nil {
		showAlert(form, "")
	}
	showFlash(p.doc, "")
	go a.run()
	return a
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// run sends the submit after the earlier ones of its queue, and shows the outcome. If one of those is not known, it is not sent.
func (a *attempt) run() {
	defer close(a.done)
	maySend := true
	for _, other := range a.before {
		<-other.released
		maySend = maySend && other.isKnown
	}
	var r reply
	isRepeat := false
	if maySend {
		a.passOthers()
		r, isRepeat = a.exchange()
	}
	d := r.document()
	if a.isAutomatic && d.Next != nil {
		d.Next, d.Flash, isRepeat = new(""), "", false
		a.page.dropFlash(r)
	}
	a.end(r, d, isRepeat)
	a.show(r, d)
	p := a.page
	p.mu.Lock()
	defer p.mu.Unlock()
	p.attempts = slices.DeleteFunc(p.attempts, func(other *attempt) bool { return other == a })
}

// passOthers notes that a submit is sent before those of its queue that may be stored already.
func (a *attempt) passOthers() {
	p := a.page
	p.mu.Lock()
	defer p.mu.Unlock()
	others := slices.Clone(p.unknown)
	for _, other := range p.attempts {
		if other != a && !isClosed(other.released) {
			others = append(others, other.submit)
		}
	}
	for _, other := range others {
		if other.mayBeStored && other.sharesQueue(a.submit) {
			other.passed = max(other.passed, passedByRequest)
		}
	}
}

// exchange sends the submit until the server answers. The reply has no Response if that did not happen. isRepeat reports whether the server
// had the key before its first answer.
func (a *attempt) exchange() (stored reply, isRepeat bool) {
	p := a.page
	end := time.Now().Add(allTries)
	for try := 0; ; try++ {
		a.header.Set(tryHeader, rand.Text())
		if a.isPosted {
			a.header.Set(tryHeader, "repeat")
		}
		r, err := a.post()
		a.isPosted = err != nil || r.Header.Get(tryHeader) != "unused"
		if stored.Response == nil {
			isRepeat = r.document().Repeated
		}
		limit := retries
		switch {
		case err != nil, r.StatusCode >= http.StatusBadGateway && r.StatusCode <= http.StatusGatewayTimeout:
		case r.StatusCode == http.StatusAccepted && r.document().Next != nil && a.waits:
			stored = r
			p.mu.Lock()
			a.release(true, r.document().Bases)
			p.mu.Unlock()
		case stored.Response == nil, a.statusOf(r, r.document()) != notKnown && !r.isRedirected():
			return r, isRepeat
		}
		if stored.Response != nil {
			limit = asks
		}
		p.mu.Lock()
		a.mayBeStored = true
		wait := p.backoff(try)
		p.mu.Unlock()
		if try >= limit || time.Now().After(end) || p.t.Context().Err() != nil {
			return stored, isRepeat
		}
		time.Sleep(wait)
	}
}

// statusOf returns what a reply says about the submit. A refusal such as that of a rate limiter says nothing about an earlier request.
func (s *submit) statusOf(r reply, d document) status {
	switch {
	case r.Response == nil:
		return notKnown
	case r.isRedirected() && s.mayBeStored:
		return notKnown
	case r.isRedirected():
		return refused
	case r.isDownload(), r.StatusCode < 300 && d.Next != nil:
		return accepted
	case r.StatusCode < 300, d.Error != nil && d.Error.Code == "not_known", (d.Unchecked || d.User != nil) && s.mayBeStored:
		return notKnown
	case r.StatusCode == http.StatusUnprocessableEntity, d.Error != nil && d.Error.Code == "failed", r.StatusCode < 500 && !s.mayBeStored:
		return refused
	}
	return notKnown
}

// end notes the outcome, and lets the queue go on.
func (a *attempt) end(r reply, d document, isRepeat bool) {
	p := a.page
	p.mu.Lock()
	defer p.mu.Unlock()
	a.status = a.statusOf(r, d)
	a.isUnreached = r.Response == nil
	a.needsUser = d.Error != nil && d.Error.Code == "not_known"
	a.mayBeStored = a.mayBeStored || a.status == notKnown && r.Response != nil
	for _, other := range p.unknown {
		if a.status != notKnown && !other.isUnsettled && other.sharesQueue(a.submit) {
			other.passed = passedByAnswer
		}
	}
	if a.status == accepted && !a.followed { // the form is reset, so later entries are no correction
		p.unknown = slices.DeleteFunc(p.unknown, func(other *submit) bool { return other.form.isSameForm(a.form) && other.isUnsettled })
		for _, other := range p.unknown {
			if other.form.isSameForm(a.form) {
				other.origin = ""
			}
		}
	}
	a.wasDoneBefore = isRepeat && a.passed != notPassed
	// The form shows only the wrong fields, and not whether the earlier entries are stored. The next try finds that out.
	a.isUnsettled = a.status == refused && a.isCorrection && d.Error != nil && len(d.Error.Fields) > 0
	if a.status == notKnown || a.isUnsettled {
		p.unknown = append(p.unknown, a.submit)
	}
	if d.User != nil {
		p.formUsers[a.form.id] = *d.User
		if p.client != nil {
			p.client.checkAccess()
		}
	}
	if form := a.formIn(p.doc); form != nil && a.status == accepted {
		p.stateOf(form).takeBases(form, a.values(), d.Bases)
	} else if form != nil && a.status == notKnown && a.mayBeStored {
		for field, b := range p.stateOf(form).bases {
			b.isUnanswered = b.isUnanswered || a.values().Has(showsPrefix+field)
		}
	}
	a.release(a.status != notKnown, d.Bases)
}

// release lets the next attempt of the queue begin, unless that has happened; the page's lock is held. The bases are those of
// the answer.
func (a *attempt) release(isKnown bool, bases map[string]string) {
	if !isClosed(a.released) {
		a.passBases(bases)
		a.isKnown = isKnown
		close(a.released)
	}
}

// byClient sends a submit, and returns when it and those that were sent again with it have ended.
func (s *submit) byClient() Answer {
	s.page.t.Helper()
	s.page.mu.Lock()
	own, all := s.start()
	s.page.mu.Unlock()
	for _, a := range append(all, own) {
		<-a.done
	}
	if own.leave != nil && !s.isAutomatic {
		own.leave()
	}
	return own.answer
}

// untilCurrent waits until the page has all that was committed before the call. It does not wait if the page gets no updates.
// It returns false if the wait has lasted too long.
func (p *Page) untilCurrent() bool {
	deadline := time.NewTimer(untilShown)
	defer deadline.Stop()
	var mine, covered int64 // the number of the sync, and that of the newest subscribe before it
	for {
		p.mu.Lock()
		c, changed := p.client, p.changed
		isCurrent := c == nil || !c.wanted()
		if !isCurrent && c.isAnswered() {
			if isCurrent = covered == c.count && c.synced >= mine; !isCurrent && covered != c.count {
				mine, covered = c.sync(), c.count
			}
		}
		p.mu.Unlock()
		if isCurrent {
			return true
		}
		select {
		case <-changed:
		case <-deadline.C:
			return false
		}
	}
}
