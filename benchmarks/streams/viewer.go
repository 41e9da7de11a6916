package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// viewer is an open page of a chat. It only notes its frames while the answers are written, so that decoding delays nothing.
type viewer struct {
	chat   string
	ws     *websocket.Conn
	frames []arrival // since the answer to its subscribe
}

type arrival struct {
	at   time.Time
	text []byte
}

var (
	scopeToken = regexp.MustCompile(`data-ls-scope="([^"]+)"`)
	answerText = regexp.MustCompile(`<b>Model</b><p>([^<]*)</p>`)
)

// openViewer loads the page of a chat, and returns when it has subscribed as a browser does.
func openViewer(ctx context.Context, address, chat string) (*viewer, error) {
	token, err := loadToken("http://" + address + "/chats/" + chat)
	if err != nil {
		return nil, err
	}
	options := &websocket.DialOptions{Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {"http://" + address}}}
	ws, _, err := websocket.Dial(ctx, "ws://"+address+"/lockstep/socket", options)
	if err != nil {
		return nil, err
	}
	ws.SetReadLimit(-1)
	v := &viewer{chat: chat, ws: ws}
	if err := v.subscribe(ctx, token); err != nil {
		v.close()
		return nil, err
	}
	return v, nil
}

func loadToken(url string) (string, error) {
	response, err := (&http.Client{Timeout: patience}).Get(url)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	page, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	found := scopeToken.FindSubmatch(page)
	if found == nil {
		return "", fmt.Errorf("%s has status %d and shows no scope", url, response.StatusCode)
	}
	return string(found[1]), nil
}

func (v *viewer) subscribe(ctx context.Context, token string) error {
	command := wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: true, Items: true, Scopes: []wire.Subscribe{{Scope: "s1", Token: token}}}
	text, err := json.Marshal(command)
	if err != nil {
		return err
	}
	if err := v.ws.Write(ctx, websocket.MessageText, text); err != nil {
		return err
	}
	for {
		switch text, err := v.read(ctx); {
		case err != nil:
			return err
		case bytes.HasPrefix(text, []byte(`{"t":"ok"`)):
			return nil
		}
	}
}

func (v *viewer) close() { _ = v.ws.CloseNow() } // the socket may have ended already

// read returns the next frame, and answers it if it is a ping.
func (v *viewer) read(ctx context.Context) ([]byte, error) {
	_, text, err := v.ws.Read(ctx)
	switch {
	case err != nil:
		return nil, err
	case bytes.HasPrefix(text, []byte(`{"t":"no"`)):
		return nil, fmt.Errorf("the server has ended the subscription: %s", text)
	case string(text) == `{"t":"ping"}`:
		return text, v.ws.Write(ctx, websocket.MessageText, []byte(`{"t":"pong"}`))
	}
	return text, nil
}

// watch notes all frames until one has the last token of the answer.
func (v *viewer) watch(ctx context.Context) error {
	for last := []byte(token(*tokenCount - 1)); ; {
		text, err := v.read(ctx)
		if err != nil {
			return fmt.Errorf("watch chat %s: %w", v.chat, err)
		}
		v.frames = append(v.frames, arrival{time.Now(), text})
		if bytes.Contains(text, last) {
			return nil
		}
	}
}

// size returns the bytes of the frames, with the headers of the WebSocket protocol.
func (v *viewer) size() (total int) {
	for _, f := range v.frames {
		header := 2
		if len(f.text) > 0xFFFF {
			header = 10
		} else if len(f.text) > 125 {
			header = 4
		}
		total += header + len(f.text)
	}
	return total
}

// delays applies the frames, and returns for each token the time from its report until the page has shown it. It fails unless the page
// ends with exactly the model's answer.
func (v *viewer) delays(reported []time.Time) ([]time.Duration, error) {
	if len(reported) != *tokenCount {
		return nil, fmt.Errorf("the model has reported %d tokens in place of %d: an attempt has failed", len(reported), *tokenCount)
	}
	var delays []time.Duration
	var want strings.Builder
	shown, lists := "", delta.Lists{}
	for _, f := range v.frames {
		html, err := htmlOf(lists, f.text)
		if err != nil {
			return nil, err
		}
		if found := answerText.FindStringSubmatch(html); found != nil {
			shown = found[1]
		}
		for i := len(delays); i < min(len(shown)/tokenBytes, len(reported)); i++ {
			delays = append(delays, f.at.Sub(reported[i]))
			want.WriteString(token(i))
		}
	}
	if len(delays) != len(reported) || shown != want.String() {
		return nil, errors.New("a viewer shows another text than the model has written")
	}
	return delays, nil
}

// htmlOf returns the HTML that a frame brings. It verifies the checksums of differences.
func htmlOf(lists delta.Lists, text []byte) (string, error) {
	text, err := lists.Expand(text)
	if err != nil {
		return "", err
	}
	var f wire.Frame
	if err := json.Unmarshal(text, &f); err != nil {
		return "", err
	}
	var html strings.Builder
	html.WriteString(f.HTML)
	for _, c := range f.Changes {
		if c.HTML != nil {
			html.WriteString(*c.HTML)
		}
	}
	return html.String(), nil
}
