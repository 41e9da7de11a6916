package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/andybalholm/brotli"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// audience is all open pages. The first ones belong to the users.
type audience struct {
	design   design
	schedule *schedule
	fail     context.CancelCauseFunc
	pages    []*page
	first    *table        // what pages show before any submit
	ready    chan struct{} // receives a value for each page that has subscribed

	bytes, updates atomic.Int64 // that pages have received
}

// page is the connection of one open page.
type page struct {
	*audience
	server string
	conn   net.Conn
	shows  *table
}

// open connects pages to the servers in turn, a hundred at a time. They stay open until close is called.
func (a *audience) open(ctx context.Context, servers []string, count int) error {
	const together = 100
	a.first, a.ready = &table{}, make(chan struct{}, count)
	subscribes := make([][]byte, len(servers))
	for i := range count {
		at := i % len(servers)
		if a.design.isLockstep && subscribes[at] == nil {
			html, err := get(servers[at], "/page")
			if err != nil {
				return err
			}
			scope := wire.Subscribe{Scope: "s", Token: attribute(html, "data-ls-scope"), Version: attribute(html, "data-ls-version")}
			subscribes[at] = must(json.Marshal(wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: true, Scopes: []wire.Subscribe{scope}}))
			if err := a.awaitHub(servers[at], subscribes[at]); err != nil {
				return err
			}
		}
		conn, err := net.Dial("tcp", servers[at])
		if err != nil {
			return err
		}
		p := &page{audience: a, server: servers[at], conn: conn, shows: a.first}
		a.pages = append(a.pages, p)
		if subscribe := subscribes[at]; subscribe != nil {
			go func() { a.fail(p.followSocket(subscribe)) }()
		} else {
			go func() { a.fail(p.followEvents()) }()
		}
		if i%together == together-1 || i == count-1 {
			if err := await(ctx, a.ready, i%together+1, "an answer"); err != nil {
				return err
			}
		}
	}
	return nil
}

// awaitHub returns when a server answers a subscribe. Just after its start, it serves pages but tells sockets to come back later.
func (a *audience) awaitHub(server string, subscribe []byte) error {
	for end := time.Now().Add(patience); ; time.Sleep(10 * time.Millisecond) {
		conn, err := net.Dial("tcp", server)
		if err != nil {
			return err
		}
		_ = conn.SetDeadline(end)
		p := &page{audience: a, server: server, conn: conn}
		in, err := p.upgrade()
		if err == nil {
			err = p.send(subscribe)
		}
		if err == nil {
			_, err = readFrame(in)
		}
		_ = conn.Close()
		if err == nil || time.Now().After(end) {
			return err
		}
	}
}

func (a *audience) close() {
	for _, p := range a.pages {
		_ = p.conn.(*net.TCPConn).SetLinger(0) // the next design needs the ports
		_ = p.conn.Close()
	}
}

func attribute(html []byte, name string) string {
	_, value, _ := bytes.Cut(html, []byte(name+`="`))
	value, _, _ = bytes.Cut(value, []byte(`"`))
	return string(value)
}

// Read counts the bytes that the page receives.
func (p *page) Read(b []byte) (int, error) {
	n, err := p.conn.Read(b)
	p.bytes.Add(int64(n))
	return n, err
}

// bufferSize has room for any update.
const bufferSize = 8 << 10

// request sends a GET and reads the head of its answer.
func (p *page) request(path, headers string, status int) (*bufio.Reader, *http.Response, error) {
	if _, err := fmt.Fprintf(p.conn, "GET %s HTTP/1.1\r\nHost: %s\r\nOrigin: http://%[2]s\r\n%s\r\n", path, p.server, headers); err != nil {
		return nil, nil, err
	}
	in := bufio.NewReaderSize(p, bufferSize)
	response, err := http.ReadResponse(in, nil)
	if err == nil && response.StatusCode != status {
		err = fmt.Errorf("%s: status %d", path, response.StatusCode)
	}
	return in, response, err
}

// followEvents reads Datastar's events until the connection ends.
func (p *page) followEvents() error {
	_, response, err := p.request("/events", "Accept: text/event-stream\r\nAccept-Encoding: gzip, deflate, br, zstd\r\n", http.StatusOK)
	if err != nil {
		return err
	}
	events, err := decodeBody(response, p.design.encoding)
	if err != nil {
		return err
	}
	p.ready <- struct{}{}
	for lines := bufio.NewReaderSize(events, bufferSize); err == nil; {
		var line []byte
		if line, err = lines.ReadSlice('\n'); err == nil && bytes.HasPrefix(line, []byte("data: elements ")) {
			err = p.apply(line)
		}
	}
	return err
}

// decodeBody returns the decompressed body of a response, which must have the wanted encoding.
func decodeBody(response *http.Response, want string) (io.Reader, error) {
	switch got := response.Header.Get("Content-Encoding"); {
	case got != want:
		return nil, fmt.Errorf("the stream has the encoding %q, want %q", got, want)
	case got == "gzip":
		return gzip.NewReader(response.Body)
	case got == "br":
		return brotli.NewReader(response.Body), nil
	}
	return response.Body, nil
}

// upgrade makes the connection a WebSocket.
func (p *page) upgrade() (*bufio.Reader, error) {
	in, _, err := p.request("/lockstep/socket", "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"+
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: "+wire.Subprotocol+"\r\n", http.StatusSwitchingProtocols)
	return in, err
}

// followSocket reads Lockstep's frames until the connection ends.
func (p *page) followSocket(subscribe []byte) error {
	in, err := p.upgrade()
	if err != nil {
		return err
	}
	for err = p.send(subscribe); err == nil; {
		var frame []byte
		switch frame, err = readFrame(in); {
		case err != nil:
		case delta.IsFrame(frame), bytes.HasPrefix(frame, []byte(`{"t":"f"`)):
			err = p.apply(frame)
		case bytes.HasPrefix(frame, []byte(`{"t":"ok"`)):
			p.ready <- struct{}{}
		case bytes.HasPrefix(frame, []byte(`{"t":"ping"`)):
			err = p.send([]byte(`{"t":"pong"}`))
		case bytes.HasPrefix(frame, []byte(`{"t":"no"`)):
			var no wire.Frame
			if err := json.Unmarshal(frame, &no); err != nil || !no.Retry {
				return fmt.Errorf("refused: %s", frame)
			}
			time.Sleep(time.Duration(no.After) * time.Millisecond)
			err = p.send(subscribe)
		}
	}
	return err
}

// readFrame returns the payload of the next frame, which is valid until the next read.
func readFrame(in *bufio.Reader) ([]byte, error) {
	head, err := in.Peek(2)
	if err != nil {
		return nil, err
	}
	start, size := 2, int(head[1])
	if size >= 126 {
		if head, err = in.Peek(4); err != nil {
			return nil, err
		}
		start, size = 4, int(binary.BigEndian.Uint16(head[2:]))
	}
	frame, err := in.Peek(start + size)
	if err != nil {
		return nil, err
	}
	if frame[0] != 0x81 || frame[1] > 126 {
		return nil, fmt.Errorf("the server sent the frame %q", frame)
	}
	_, err = in.Discard(len(frame))
	return frame[start:], err
}

// send writes a text frame, with a mask of zeros.
func (p *page) send(payload []byte) error {
	frame := []byte{0x81, 0x80 | byte(min(len(payload), 126))}
	if len(payload) >= 126 {
		frame = binary.BigEndian.AppendUint16(frame, uint16(len(payload)))
	}
	_, err := p.conn.Write(append(append(frame, 0, 0, 0, 0), payload...))
	return err
}

func (p *page) apply(update []byte) error {
	next, err := p.shows.after(update)
	if err == nil {
		p.updates.Add(1)
		p.schedule.noteShown(p.shows, next)
		p.shows = next
	}
	return err
}

// table is what pages show. They share it, so that an update is decoded once and the clients take little CPU from the servers.
type table struct {
	text delta.Update
	bids [users]int

	mu   sync.Mutex
	next map[string]*table // by update
}

var bidsCell = regexp.MustCompile(`class="bids">(\d+)<`)

// after returns the table that an update makes of t.
func (t *table) after(update []byte) (_ *table, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if known := t.next[string(update)]; known != nil {
		return known, nil
	}
	next := &table{text: delta.Update{HTML: string(update)}}
	if delta.IsFrame(update) {
		next.text, err = delta.Receiver{t.text.Target: t.text}.Apply(update) // which verifies the checksum
	} else if update[0] == '{' {
		var f wire.Frame
		err = json.Unmarshal(update, &f)
		next.text = delta.Update{Target: f.Target, HTML: f.HTML}
	}
	cells := bidsCell.FindAllStringSubmatch(next.text.HTML, users)
	if err != nil || len(cells) != users {
		return nil, fmt.Errorf("the update %.200q gives no table: %v", update, err)
	}
	for user, cell := range cells {
		if next.bids[user] = must(strconv.Atoi(cell[1])); next.bids[user] < t.bids[user] {
			return nil, fmt.Errorf("a page went back from %v to %v", t.bids, next.bids)
		}
	}
	if t.next == nil {
		t.next = map[string]*table{}
	}
	t.next[string(update)] = next
	return next, nil
}
