package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Frame is any frame that the server sends. docs/internals/protocol.md describes the types and their fields.
type Frame struct {
	Type      string   `json:"t"` // hello, ok, no, f, l, behind, synced, renew, ping, pong
	Number    int64    `json:"n,omitempty"`
	Scope     string   `json:"s,omitempty"`
	Instance  *string  `json:"i,omitempty"`
	Revision  Revision `json:"r,omitempty"`
	Version   string   `json:"v,omitempty"`
	Fragments []Piece  `json:"f,omitempty"`
	Target    string   `json:"k,omitempty"`
	HTML      string   `json:"h,omitempty"`
	Base      string   `json:"b,omitempty"`       // of a list change: the version of the list that it starts from
	Token     string   `json:"token,omitempty"`   // of an answer or a list change
	Missing   bool     `json:"missing,omitempty"` // of an answer: the live query has found no row
	Behind    bool     `json:"behind,omitempty"`  // of an answer or a behind frame: the scope misses a commit because of a failure
	Gone      []string `json:"x,omitempty"`       // of a list change: names of removed items
	Changes   []Change `json:"d,omitempty"`       // of a list change, in the order of the items
	Reason    Reason   `json:"reason,omitempty"`
	Retry     bool     `json:"retry,omitempty"`
	After     int64    `json:"after,omitempty"` // ms
	Heartbeat int64    `json:"heartbeat,omitempty"`
	Build     string   `json:"build,omitempty"`
	Sync      bool     `json:"sync,omitempty"` // of a hello: the server answers sync commands; the client of release 0.7 sends none otherwise
}

// Piece is the HTML of one target in an answer.
type Piece struct {
	Target   string   `json:"k"`
	Revision Revision `json:"r"`
	HTML     string   `json:"h"`
}

// Revision is a revision as pages see it: a decimal string.
type Revision string

// Rev encodes a revision.
func Rev(r int64) Revision { return Revision(strconv.FormatInt(r, 10)) }

// Command is any frame that a client sends.
type Command struct {
	Type   string      `json:"t"` // sub, unsub, sync, do, renew, ping, pong
	Number int64       `json:"n,omitempty"`
	Lists  bool        `json:"lists,omitempty"`  // the client can apply changes of lists
	Diffs  bool        `json:"diffs,omitempty"`  // the client can apply differences of HTML
	Items  bool        `json:"items,omitempty"`  // the client can apply changes of lists with differences of items
	Scopes []Subscribe `json:"scopes,omitempty"` // of a sub
	Scope  string      `json:"s,omitempty"`      // of an unsub or a do
	Doing  string      `json:"d,omitempty"`      // of a do: an activity, or "" for its end

	// Deflate reports that the client of a WebSocket can inflate frames, which then may come as binary messages.
	Deflate bool `json:"deflate,omitempty"`
}

// Subscribe asks for one scope of a page.
type Subscribe struct {
	Scope   string `json:"s"`
	Token   string `json:"token"`
	Version string `json:"v,omitempty"` // the version that the scope shows, or ""
}

// ErrNoCommand is returned for a frame that is not a command of the protocol.
var ErrNoCommand = errors.New("not a command of the protocol")

// ParseCommand decodes a client's frame. It accepts unknown fields and unknown types, which the caller ignores. The only error is
// ErrNoCommand.
func ParseCommand(text []byte) (Command, error) {
	c, ok := parseSubscribe(string(text))
	if !ok {
		var decoded Command // escapes to the heap, so it is not c
		if err := json.Unmarshal(text, &decoded); err != nil {
			var later struct {
				Type string `json:"t"`
			}
			if json.Unmarshal(text, &later) == nil && later.Type != "" && !knownCommands[later.Type] {
				return Command{Type: later.Type}, nil // the fields of a later version may have other types
			}
			return Command{}, ErrNoCommand
		}
		c = decoded
	}
	valid := c.Type != ""
	switch c.Type {
	case "unsub":
		valid = validScope(c.Scope)
	case "do":
		valid = validScope(c.Scope) && activity.MatchString(c.Doing)
	case "sub":
		valid = len(c.Scopes) > 0
		for _, s := range c.Scopes {
			valid = valid && validScope(s.Scope)
		}
	}
	if !valid {
		return Command{}, ErrNoCommand
	}
	return c, nil
}

// parseSubscribe decodes a "sub" that is spelled as pages do it: the fields in this order, without spaces and escapes. encoding/json reads
// all others. It takes three times as long, which counts when thousands of pages reconnect.
func parseSubscribe(text string) (c Command, ok bool) {
	text, ok = strings.CutPrefix(text, `{"t":"sub","n":`)
	number, text, _ := strings.Cut(text, ",")
	n, err := strconv.ParseInt(number, 10, 64)
	if !ok || err != nil || strconv.FormatInt(n, 10) != number {
		return Command{}, false
	}
	c = Command{Type: "sub", Number: n}
	text, c.Lists = strings.CutPrefix(text, `"lists":true,`)
	text, c.Diffs = strings.CutPrefix(text, `"diffs":true,`)
	text, c.Items = strings.CutPrefix(text, `"items":true,`)
	text, ok = strings.CutPrefix(text, `"scopes":[`)
	field := func(before string) (value string) {
		var there bool
		if text, there = strings.CutPrefix(text, before); there {
			value, text, there = strings.Cut(text, `"`)
		}
		ok = ok && there && isPlain(value)
		return value
	}
	for more := true; ok && more; text, more = strings.CutPrefix(text, ",") {
		s := Subscribe{Scope: field(`{"s":"`), Token: field(`,"token":"`)}
		s.Scope = strings.Clone(s.Scope) // it is kept, and the text should not be
		if !strings.HasPrefix(text, "}") {
			s.Version = field(`,"v":"`)
		}
		c.Scopes = append(c.Scopes, s)
		text, more = strings.CutPrefix(text, "}")
		ok = ok && more
	}
	c.Deflate = text == `],"deflate":true}`
	return c, ok && (c.Deflate || text == "]}")
}

var knownCommands = map[string]bool{"sub": true, "unsub": true, "sync": true, "do": true, "renew": true, "ping": true, "pong": true}

// activity matches what a client may report. Other viewers receive it, so it is one short word.
var activity = regexp.MustCompile(`^[\w-]{0,32}$`)

func validScope(name string) bool { return name != "" && len(name) <= MaxScopeName }

// Encode encodes a frame with all fields of its type, so that clients need no defaults.
func Encode(f Frame) []byte {
	instance := ""
	if f.Instance != nil {
		instance = *f.Instance
	}
	switch f.Type {
	case "ok":
		var pieces []byte
		for _, p := range f.Fragments {
			pieces = AppendPiece(pieces, p.Target, p.Revision, String(p.HTML))
		}
		return AppendAnswerFrame(nil, f, pieces)
	case "behind":
		return fmt.Appendf(nil, `{"t":"behind","n":%d,"s":%s,"behind":%t}`, f.Number, String(f.Scope), f.Behind)
	case "f":
		return AppendFragment(nil, instance, f.Revision, f.Target, String(f.HTML))
	case "l":
		return AppendListChange(nil, f)
	case "no":
		return fmt.Appendf(nil, `{"t":"no","n":%d,"s":%s,"reason":%s,"retry":%t,"after":%d}`,
			f.Number, String(f.Scope), String(string(f.Reason)), f.Retry, f.After)
	case "synced":
		return fmt.Appendf(nil, `{"t":"synced","n":%d}`, f.Number)
	case "hello":
		if f.Sync {
			return fmt.Appendf(nil, `{"t":"hello","heartbeat":%d,"build":%s,"sync":true}`, f.Heartbeat, String(f.Build))
		}
		return fmt.Appendf(nil, `{"t":"hello","heartbeat":%d,"build":%s}`, f.Heartbeat, String(f.Build))
	}
	return fmt.Appendf(nil, `{"t":%s}`, String(f.Type))
}

// AppendAnswerFrame appends an "ok" frame with the fields of f, and with pieces from AppendPiece instead of f.Fragments.
func AppendAnswerFrame(to []byte, f Frame, pieces []byte) []byte {
	instance := ""
	if f.Instance != nil {
		instance = *f.Instance
	}
	to = AppendAnswer(slices.Grow(to, len(pieces)+len(f.Token)+256), f.Number, f.Scope, instance, f.Revision, f.Version, f.Token, pieces)
	if f.Missing {
		to = append(to[:len(to)-1], `,"missing":true}`...)
	}
	if f.Behind {
		to = append(to[:len(to)-1], `,"behind":true}`...)
	}
	return to
}

// AppendAnswer appends an "ok" frame. AppendPiece makes the pieces.
func AppendAnswer(to []byte, number int64, scope, instance string, r Revision, version, token string, pieces []byte) []byte {
	to = append(to, `{"t":"ok","n":`...)
	to = strconv.AppendInt(to, number, 10)
	to = appendString(append(to, `,"s":`...), scope)
	to = appendString(append(to, `,"i":`...), instance)
	to = append(append(to, `,"r":"`...), r...)
	to = appendString(append(to, `","v":`...), version)
	if token != "" {
		to = appendString(append(to, `,"token":`...), token)
	}
	to = append(append(to, `,"f":[`...), pieces...)
	return append(to, `]}`...)
}

// AppendPiece appends one target to the pieces of an answer. html is JSON, made by String.
func AppendPiece(to []byte, target string, r Revision, html []byte) []byte {
	to = slices.Grow(to, len(target)+len(html)+50)
	if len(to) > 0 {
		to = append(to, ',')
	}
	to = appendString(append(to, `{"k":`...), target)
	to = append(append(to, `,"r":"`...), r...)
	to = append(append(to, `","h":`...), html...)
	return append(to, '}')
}

// AppendFragment appends an "f" frame. html is JSON, made by String.
func AppendFragment(to []byte, instance string, r Revision, target string, html []byte) []byte {
	to = appendString(append(to, `{"t":"f","i":`...), instance)
	to = append(append(to, `,"r":"`...), r...)
	to = appendString(append(to, `","k":`...), target)
	to = append(append(to, `,"h":`...), html...)
	return append(to, '}')
}

// String encodes text as JSON and leaves HTML as it is. encoding/json would write six bytes for each of < > &.
func String(text string) []byte { return appendString(nil, text) }

func appendString(to []byte, text string) []byte {
	if isPlain(text) {
		return append(append(append(to, '"'), text...), '"')
	}
	buf := bytes.NewBuffer(to)
	buf.Grow(len(text) + len(text)/8 + 3)
	e := json.NewEncoder(buf)
	e.SetEscapeHTML(false)
	if err := e.Encode(text); err != nil {
		panic("wire: encode a string: " + err.Error()) // a string can always be encoded
	}
	return bytes.TrimSuffix(buf.Bytes(), []byte("\n"))
}

// isPlain reports whether JSON needs no escapes for text.
func isPlain(text string) bool {
	for i := range len(text) {
		if c := text[i]; c < ' ' || c >= 0x7f || c == '"' || c == '\\' {
			return false
		}
	}
	return true
}
