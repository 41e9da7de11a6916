package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// follower is the client of a design. It calls receive with the first HTML of a filter and with each update, until ctx ends.
type follower func(ctx context.Context, site string, filter int, receive func(html []byte)) error

var client = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 100_000}}

// audience is all viewers.
type audience struct {
	awaited  atomic.Pointer[[]byte] // the text that the last change has written
	arrivals chan time.Time         // one from each viewer that has received it
}

// openPages connects the viewers one after another. If one of them fails, it cancels ctx with the error.
func openPages(ctx context.Context, cancel context.CancelCauseFunc, d design, site string) *audience {
	a := &audience{arrivals: make(chan time.Time, *viewers)}
	a.awaited.Store(new([]byte("<tr")))
	for i := range *viewers {
		go func() {
			var seen *[]byte
			cancel(d.follow(ctx, site, i%filters, func(html []byte) {
				if text := a.awaited.Load(); text != seen && bytes.Contains(html, *text) {
					seen = text
					a.arrivals <- time.Now()
				}
			}))
		}()
		select {
		case <-a.arrivals:
		case <-ctx.Done():
			return a
		}
	}
	return a
}

// watchChanges updates one row each second. It returns how long after the commit each viewer of the row had received it.
func (a *audience) watchChanges(ctx context.Context, writer *pgx.Conn) (delays []time.Duration, err error) {
	tick := time.NewTicker(time.Second + pollEvery/time.Duration(*changes)) // so commits fall evenly between two polls
	defer tick.Stop()
	for n := range *changes {
		note := fmt.Sprintf("change %d.", n)
		a.awaited.Store(new([]byte(note)))
		if _, err := writer.Exec(ctx, "UPDATE orders SET note = $1 WHERE id = $2", note, n%(filters*rowsEach)); err != nil {
			return nil, err
		}
		committed := time.Now()
		for viewer := n % filters; viewer < *viewers; viewer += filters {
			select {
			case at := <-a.arrivals:
				delays = append(delays, at.Sub(committed))
			case <-time.After(time.Minute):
				return nil, errors.New("a viewer did not receive a change within a minute")
			}
		}
		<-tick.C
	}
	return delays, nil
}

func get(ctx context.Context, site, path string, filter int) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprint(site, path, "?filter=", filter), nil)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	return response.Body, nil
}

func getPage(ctx context.Context, site string, filter int) ([]byte, error) {
	body, err := get(ctx, site, "/page", filter)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	return io.ReadAll(body)
}

func attribute(html []byte, name string) string {
	_, value, _ := bytes.Cut(html, []byte(name+`="`))
	value, _, _ = bytes.Cut(value, []byte(`"`))
	return string(value)
}

func followSocket(ctx context.Context, site string, filter int, receive func([]byte)) error {
	page, err := getPage(ctx, site, filter)
	if err != nil {
		return err
	}
	scope := wire.Subscribe{Scope: "s", Token: attribute(page, "data-ls-scope"), Version: attribute(page, "data-ls-version")}
	subscribe, err := json.Marshal(wire.Command{Type: "sub", Number: 1, Lists: true, Scopes: []wire.Subscribe{scope}})
	if err != nil {
		return err
	}
	socket, _, err := websocket.Dial(ctx, site+"/lockstep/socket", &websocket.DialOptions{
		Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {site}},
	})
	if err != nil {
		return err
	}
	defer socket.CloseNow()
	for err = socket.Write(ctx, websocket.MessageText, subscribe); err == nil; {
		var frame []byte
		if _, frame, err = socket.Read(ctx); string(frame) == `{"t":"ping"}` {
			err = socket.Write(ctx, websocket.MessageText, []byte(`{"t":"pong"}`))
		} else if bytes.HasPrefix(frame, []byte(`{"t":"ok"`)) {
			receive(page) // it is current
		}
		receive(frame)
	}
	return err
}

// followEvents reads Server-Sent Events. They contain HTML, or ask the viewer to fetch the page again.
func followEvents(ctx context.Context, site string, filter int, receive func([]byte)) error {
	body, err := get(ctx, site, "/events", filter)
	if err != nil {
		return err
	}
	defer body.Close()
	lines := bufio.NewScanner(body)
	for lines.Scan() {
		html := lines.Bytes()
		if bytes.HasSuffix(html, []byte(refreshAction)) {
			if html, err = getPage(ctx, site, filter); err != nil {
				return err
			}
		}
		receive(html)
	}
	return errors.Join(errors.New("the events have ended"), lines.Err())
}
