package webtest

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/coder/websocket"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// client does what lockstep.js does in an open page: it subscribes the scopes, and applies what comes. The page's lock guards what no
// comment excludes.
type client struct {
	page *Page
	ctx  context.Context // ends when the page is left
	end  context.CancelFunc
	work sync.WaitGroup
	wake chan struct{} // a scope needs a connection

	scopes   []*scope // in document order
	names    int
	count    int64  // of subscribes
	syncs    int64  // the number of the newest sync
	synced   int64  // and of the newest one that was answered
	over     string // the status of all scopes, if the page must not connect again
	renewing bool
	checking bool                  // checkAccess is running
	titles   map[*html.Node]string // of a hidden page
	attempt  int                   // to connect, since the last good connection
	conn     *connection
	faults   faults
}

// connection is one connection of a page.
type connection struct {
	transport
	greeted time.Time
	frozen  chan struct{} // closed by Thaw; nil while the page reads
	over    chan struct{}
	waiting [][]byte // frames to be written
	writing bool
	texts   delta.Receiver // nil before the first update

	isRenewing bool // the server has announced that it will close the socket
}

// transport carries frames.
type transport interface {
	// read returns the next frame. If the server closed the connection, the error is a websocket.CloseError.
	read() ([]byte, error)
	write(frame []byte) error
	// cut ends the connection without a close frame.
	cut()
}

// errDenied is the error of a connection that the application's middleware refused.
var errDenied = errors.New("the visitor must sign in")

// wellAfter is how long a connection must last, so that the next attempts begin without a delay.
const wellAfter = 10 * time.Second

// run keeps the page connected while a scope wants it.
func (c *client) run() {
	for c.ctx.Err() == nil {
		c.page.mu.Lock()
		wanted := c.wanted()
		c.page.mu.Unlock()
		if !wanted {
			select {
			case <-c.wake:
			case <-c.ctx.Done():
			}
			continue
		}
		select {
		case <-time.After(c.connect()):
		case <-c.ctx.Done():
		}
	}
}

func (c *client) wanted() bool {
	return c.over == "" && slices.ContainsFunc(c.scopes, func(s *scope) bool { return !s.ended })
}

// isAnswered reports whether there is a connection on which no scope waits for the server.
func (c *client) isAnswered() bool {
	return c.conn != nil && !c.conn.greeted.IsZero() && !slices.ContainsFunc(c.scopes, (*scope).isPending)
}

// sync asks the server to report when it has sent all that is committed, and returns the number of that report.
func (c *client) sync() int64 {
	c.syncs++
	c.send(wire.Command{Type: "sync", Number: c.syncs, Scopes: c.lazyInSync()})
	return c.syncs
}

// connect opens a connection, follows it to its end, and returns how long to wait before the next one.
func (c *client) connect() time.Duration {
	t, err := c.page.dial(c)
	var conn *connection
	if err == nil {
		conn = &connection{transport: t, over: make(chan struct{})}
		c.begin(conn)
	}
	for err == nil {
		var text []byte
		if text, err = t.read(); err == nil {
			err = c.receive(conn, text)
		}
	}
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	c.cut(conn)
	return c.lost(conn, err)
}

func (c *client) begin(conn *connection) {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	if c.ctx.Err() != nil {
		conn.cut()
		return
	}
	c.conn, c.faults = conn, faults{}
	for _, s := range c.scopes {
		if !s.ended && !s.stale {
			s.ask()
		}
	}
	c.settle()
}

// cut ends a connection.
func (c *client) cut(conn *connection) {
	if conn == nil || conn != c.conn {
		return
	}
	c.conn = nil
	close(conn.over)
	conn.cut()
}

// lost handles the end of a connection, and returns how long to wait before the next one.
func (c *client) lost(conn *connection, err error) time.Duration {
	if c.ctx.Err() != nil {
		return 0
	}
	closed, _ := errors.AsType[websocket.CloseError](err)
	switch {
	case errors.Is(err, errDenied):
		c.finish("denied", "denied")
		c.checkAccess()
	case closed.Code == wire.CloseVersion:
		c.page.outdatedBy = closed.Reason
		c.finish("outdated", "gone")
	case closed.Code == websocket.StatusServiceRestart && conn.isRenewing: // no interruption, unless the next socket fails
		for _, s := range c.scopes {
			s.answered = false
			if c.faults.hasLost {
				setAttr(s.node, versionAttr, "") // the server has named that of frames which did not arrive
			}
		}
		return 0
	default:
		c.showInterruption()
	}
	switch closed.Code {
	case websocket.StatusGoingAway, websocket.StatusServiceRestart, websocket.StatusTryAgainLater:
		if within, err := strconv.Atoi(closed.Reason); err == nil && within > 0 {
			return time.Duration(c.page.random.Int64N(int64(min(within, 300_000)) * int64(time.Millisecond)))
		}
	}
	if conn != nil && !conn.greeted.IsZero() && time.Since(conn.greeted) >= wellAfter {
		c.attempt = 0
	}
	c.attempt++
	return c.page.backoff(c.attempt - 1)
}

// showInterruption shows that there is no connection.
func (c *client) showInterruption() {
	if !c.wanted() {
		return
	}
	c.page.showStatus("reconnecting")
	for _, s := range c.scopes {
		s.answered = false
		if !s.ended {
			s.show("reconnecting")
		}
	}
	c.page.notify()
}

// finish ends the client: the page does not connect again.
func (c *client) finish(page, scopes string) {
	c.over = scopes
	c.page.showStatus(page)
	for _, s := range c.scopes {
		s.end(scopes)
	}
	c.page.notify()
}

// receive handles a frame. It returns an error if the connection was cut.
func (c *client) receive(conn *connection, text []byte) error {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	for conn.frozen != nil && c.conn == conn {
		frozen := conn.frozen
		c.page.mu.Unlock()
		select {
		case <-frozen:
		case <-conn.over:
		}
		c.page.mu.Lock()
	}
	if c.conn != conn {
		return errors.New("the connection was cut")
	}
	f := frame{text: text}
	if err := c.decode(conn, &f); err != nil {
		c.page.t.Errorf("webtest: the server sent %s: %v", excerpt(string(text)), err)
		return err
	}
	arrive := []frame{f}
	if !c.page.polls { // an answer to a poll arrives as a whole, or not at all
		arrive = c.faults.pass(f)
	}
	if slices.ContainsFunc(c.scopes, func(s *scope) bool { return !contains(c.page.doc, s.node) }) {
		c.settle() // a form has got new content, and with it new elements for its scopes
	}
	for _, f := range arrive {
		c.apply(&f.Frame)
	}
	c.settle()
	return nil
}

// decode fills in a frame from its text. A difference becomes the "f" frame that it stands for.
func (c *client) decode(conn *connection, f *frame) error {
	if delta.IsFrame(f.text) {
		u, err := conn.texts.Apply(f.text)
		f.Frame = wire.Frame{Type: "f", Instance: &u.Instance, Revision: wire.Revision(u.Revision), Target: u.Target, HTML: u.HTML}
		c.page.visitor.noteReceived([]byte(u.HTML))
		return err
	}
	if err := json.Unmarshal(f.text, &f.Frame); err != nil {
		return err
	}
	if f.Type == "f" && f.Instance != nil && c.page.diffs {
		if conn.texts == nil {
			conn.texts = delta.Receiver{}
		}
		conn.texts[f.Target] = delta.Update{Target: f.Target, Instance: *f.Instance, HTML: f.HTML}
	}
	return nil
}

func (c *client) apply(f *wire.Frame) {
	switch f.Type {
	case "hello":
		if c.conn.greeted.IsZero() {
			c.conn.greeted = time.Now()
		}
		c.page.showStatus("connected")
	case "synced":
		c.synced = max(c.synced, f.Number)
	case "renew": // a browser first opens its next socket, which takes no time here
		c.conn.isRenewing = true
		c.send(wire.Command{Type: "renew"})
	case "ping":
		c.send(wire.Command{Type: "pong"})
	case "ok", "no", "behind":
		for _, s := range c.scopes {
			switch {
			case s.name != f.Scope || s.number != f.Number:
			case f.Type == "ok":
				s.answer(f)
				s.showFailure(f)
			case f.Type == "behind":
				s.showCurrent(f.Behind)
			default:
				s.refuse(f)
				s.showFailure(f)
			}
		}
	case "f", "l":
		for _, s := range c.scopes {
			s.update(f)
		}
	}
}

// settle follows a change of the page. It finds the scopes that came or left, subscribes those that ask, and closes a connection that no
// scope needs.
func (c *client) settle() {
	defer c.page.notify()
	if c.ctx.Err() != nil {
		return
	}
	c.page.restoreErrors()
	old := c.scopes
	c.scopes = nil
	for _, n := range elements(c.page.doc, isScope) {
		if i := slices.IndexFunc(old, func(s *scope) bool { return s.node == n }); i >= 0 {
			c.scopes = append(c.scopes, old[i])
			continue
		}
		c.names++
		s := &scope{client: c, node: n, name: "s" + strconv.Itoa(c.names)}
		c.scopes = append(c.scopes, s)
		if c.over != "" {
			s.end(c.over)
			continue
		}
		s.show("connecting")
		s.ask()
	}
	for _, s := range old {
		if !slices.Contains(c.scopes, s) {
			c.send(wire.Command{Type: "unsub", Scope: s.name})
		}
	}
	switch {
	case !c.wanted():
		c.cut(c.conn)
		c.rest()
	case c.conn == nil:
		select {
		case c.wake <- struct{}{}:
		default:
		}
	default:
		c.subscribe(slices.DeleteFunc(slices.Clone(c.scopes), func(s *scope) bool { return !s.asking }))
	}
}

// rest shows the status of a page that needs no connection.
func (c *client) rest() {
	switch {
	case c.over != "": // finish has shown it
	case slices.ContainsFunc(c.scopes, func(s *scope) bool { return attr(s.node, statusAttr) == "denied" }):
		c.page.showStatus("denied")
	default:
		removeAttr(c.page.root(), statusAttr)
	}
}

// subscribeAgain gets all HTML of the scope around n, in which something was replaced that did not come by its connection.
func (p *Page) subscribeAgain(n *html.Node) {
	around := scopeAround(n)
	for _, s := range p.client.scopes {
		if s.node == around && !s.ended {
			setAttr(s.node, versionAttr, "")
			s.ask()
		}
	}
	p.client.settle()
}

// subscribe subscribes scopes in one frame, or in as many as its limit needs.
func (c *client) subscribe(scopes []*scope) {
	if len(scopes) == 0 {
		return
	}
	c.count++
	command := wire.Command{Type: "sub", Number: c.count, Lists: true, Diffs: c.page.diffs}
	size := 0
	for i, s := range scopes {
		token := attr(s.node, scopeAttr)
		if size += len(token) + 100; size > wire.MaxFrameBytes && i > 0 {
			defer c.subscribe(scopes[i:])
			break
		}
		s.number, s.asking, s.subscribed = c.count, false, true
		command.Scopes = append(command.Scopes, s.subscribe())
	}
	c.send(command)
}

// subscribes returns the page's subscribes for a poll, with the versions that the scopes show now, and their numbers by scope. The server
// may wait for news if it has answered all of them before.
func (c *client) subscribes() (commands []wire.Command, numbers map[string]int64, wait time.Duration) {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	numbers, wait = map[string]int64{}, pollWait
	for _, s := range c.scopes {
		if s.subscribed {
			if s.isPending() {
				wait = 0
			}
			numbers[s.name] = s.number
			commands = append(commands, wire.Command{Type: "sub", Number: s.number, Lists: true, Scopes: []wire.Subscribe{s.subscribe()}})
		}
	}
	return commands, numbers, wait
}

// noteVersions notes the versions that scopes show after the frames of a poll, unless they have subscribed again since.
func (c *client) noteVersions(versions map[string]string, numbers map[string]int64) {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	for _, s := range c.scopes {
		if version, ok := versions[s.name]; ok && s.subscribed && s.number == numbers[s.name] {
			setAttr(s.node, versionAttr, version)
		}
	}
}

// send queues a frame. Writing it may have to wait for the server.
func (c *client) send(command wire.Command) {
	conn := c.conn
	if conn == nil {
		return
	}
	text, err := json.Marshal(command)
	if err != nil {
		panic("webtest: encode a command: " + err.Error()) // a command can always be encoded
	}
	conn.waiting = append(conn.waiting, text)
	if !conn.writing {
		conn.writing = true
		c.work.Go(func() { c.write(conn) })
	}
}

func (c *client) write(conn *connection) {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	for len(conn.waiting) > 0 {
		text := conn.waiting[0]
		conn.waiting = conn.waiting[1:]
		c.page.mu.Unlock()
		err := conn.write(text)
		c.page.mu.Lock()
		if err != nil {
			return // read returns the reason
		}
	}
	conn.writing = false
}

// renew makes a scope a part of a fresh copy of the page, because the server no longer accepts its token. One copy serves all scopes that
// wait for it.
func (c *client) renew(s *scope) {
	s.stale = true
	if c.renewing {
		return
	}
	c.renewing = true
	c.work.Go(func() {
		fresh := c.fetchCopy()
		c.page.mu.Lock()
		defer c.page.mu.Unlock()
		c.renewing = false
		for _, s := range c.scopes {
			if s.stale && c.over == "" {
				s.stale = false
				s.takeFrom(fresh)
			}
		}
		c.settle()
	})
}

// takeFrom replaces the scope by that of a fresh copy of the page which has the most similar targets. A copy in another language has none,
// and one of another build only if the scope has the same ancestors there.
func (s *scope) takeFrom(from pageCopy) {
	var fresh *html.Node
	switch {
	case from.hasFailed():
		s.refuse(&wire.Frame{Reason: wire.Failed, Retry: true})
		return
	case mustSignIn(from.status):
		s.end("denied")
		return
	case from.status == http.StatusOK:
		doc := parsePage(from.text)
		isSameBuild := buildOf(doc) == buildOf(s.client.page.doc)
		fits := func(n *html.Node) bool { return isScope(n) && (isSameBuild || pathOf(n) == pathOf(s.node)) }
		if own := languageOf(s.client.page.doc); own == "" || own == languageOf(doc) {
			fresh = mostSimilar(s.node, elements(doc, fits))
		}
		if fresh == nil && !isSameBuild {
			s.client.page.outdatedBy = "build " + buildOf(doc)
		}
	}
	if fresh == nil {
		s.end("gone")
		return
	}
	fresh.Parent.RemoveChild(fresh)
	s.client.page.keepForms(s.node, fresh)
	keepUntouched(s.node, fresh)
	replace(s.node, fresh)
	s.node, s.renewed = fresh, true
	s.client.page.updates++
	s.show("connecting")
	s.ask()
}

// pathOf returns the names of an element and its ancestors.
func pathOf(n *html.Node) string {
	if n == nil {
		return ""
	}
	return pathOf(n.Parent) + " " + n.Data
}

// mostSimilar returns the scope that has the most targets of another one and the fewest others, or nil if none has any.
func mostSimilar(to *html.Node, scopes []*html.Node) (best *html.Node) {
	names := map[string]bool{}
	for _, n := range placesIn(to) {
		names[attr(n, targetAttr)] = true
	}
	most := 0.0
	for _, n := range scopes {
		common, all := 0, len(names)
		for _, place := range placesIn(n) {
			if names[attr(place, targetAttr)] {
				common++
			} else {
				all++
			}
		}
		if similar := float64(common) / float64(max(all, 1)); similar > most {
			best, most = n, similar
		}
	}
	return best
}
