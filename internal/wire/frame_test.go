package wire_test

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/internal/wire"
)

func TestFramesHaveAllFieldsOfTheirType(t *testing.T) {
	instance, none := "i-1", ""
	for want, f := range map[string]wire.Frame{
		`{"t":"hello","heartbeat":25000,"build":"b"}`: {Type: "hello", Heartbeat: 25000, Build: "b"},
		`{"t":"ping"}`: {Type: "ping"},
		`{"t":"ok","n":0,"s":"s","i":"","r":"0","v":"","f":[]}`: {Type: "ok", Scope: "s", Instance: &none, Revision: wire.Rev(0)},
		`{"t":"ok","n":7,"s":"s","i":"i-1","r":"9007199254740993","v":"v1","token":"x.y","f":[{"k":"t","r":"9007199254740993","h":"<b>&\"</b>"},{"k":"u","r":"2","h":""}]}`: {
			Type: "ok", Number: 7, Scope: "s", Instance: &instance, Revision: wire.Rev(1<<53 + 1), Version: "v1", Token: "x.y",
			Fragments: []wire.Piece{{"t", wire.Rev(1<<53 + 1), `<b>&"</b>`}, {"u", wire.Rev(2), ""}}},
		`{"t":"f","i":"i-1","r":"3","k":"t","h":"<i>x</i>"}`:                     {Type: "f", Instance: &instance, Revision: wire.Rev(3), Target: "t", HTML: "<i>x</i>"},
		`{"t":"l","i":"i-1","r":"3","b":"x","v":"y","k":"t","x":[],"d":[]}`:      {Type: "l", Instance: &instance, Revision: wire.Rev(3), Base: "x", Version: "y", Target: "t"},
		`{"t":"no","n":0,"s":"","reason":"bad_request","retry":false,"after":0}`: {Type: "no", Reason: wire.BadRequest},
		`{"t":"no","n":4,"s":"<\"","reason":"later","retry":true,"after":1500}`:  {Type: "no", Number: 4, Scope: `<"`, Reason: wire.Later, Retry: true, After: 1500},
	} {
		if got := string(wire.Encode(f)); got != want {
			t.Errorf("encoded %s\nwant    %s", got, want)
		}
	}
}

func TestClientsMayRetryOnlyAfterRetryableReasons(t *testing.T) {
	for reason, want := range map[wire.Reason]bool{
		wire.Denied: false, wire.Unknown: false, wire.BadToken: false, wire.Stale: false, wire.Limit: false, wire.BadRequest: false,
		wire.Later: true, wire.Undecided: true, wire.Newer: true, wire.Failed: true,
	} {
		if reason.Retry() != want {
			t.Errorf("%s: retry %v, want %v", reason, !want, want)
		}
	}
}

func TestInvalidCommandsAreRefused(t *testing.T) {
	long := strings.Repeat("x", wire.MaxScopeName+1)
	for _, text := range []string{"", "null", "{}", "[]", "\xff", `{"t":""}`, `{"t":"sub","n":1}`, `{"t":"sub","scopes":[]}`, `{"t":"sub","scopes":[{"token":"x"}]}`,
		`{"t":"sub","scopes":[{"s":"a"},{"s":"` + long + `"}]}`, `{"t":"sub","scopes":{}}`, `{"t":"unsub"}`, `{"t":"unsub","s":"` + long + `"}`, `{"t":"unsub","s":1}`} {
		if c, err := wire.ParseCommand([]byte(text)); !errors.Is(err, wire.ErrNoCommand) {
			t.Errorf("%s: parsed as %+v, %v", text, c, err)
		}
	}
}

// A later version may add types, and give known fields of those another type.
func TestCommandsOfUnknownTypesAreAccepted(t *testing.T) {
	for _, text := range []string{`{"t":"later"}`, `{"t":"later","s":[1],"scopes":7}`} {
		if c, err := wire.ParseCommand([]byte(text)); err != nil || c.Type != "later" {
			t.Errorf("%s: parsed as %+v, %v", text, c, err)
		}
	}
}

func FuzzParseCommand(f *testing.F) {
	for _, text := range []string{"", "null", "{}", "[]", `{"t":"sub","n":1,"lists":true,"scopes":[{"s":"s","token":"x","v":"z"}]}`,
		`{"t":"unsub","s":"s"}`, `{"t":"pong"}`, `{"t":"later","s":[1]}`, "\xff", `{"t":"sub","t":"pong"}`} {
		f.Add([]byte(text))
	}
	for _, scopes := range []string{`{"s":"a","token":"x","v":""}`, `{"s":"a","token":"x"}`, `{"s":"a","token":"x","v":""},`, `{"s":"a\u0062","token":"ü","v":"\x01"}`,
		`{"s":"a","token":"x","v":"","s":"b"}`, `{"s":"a","token":"x","v":""},{"s":"b","token":"y","v":"z"}`} {
		for _, number := range []string{"1", "-0", "007", "1.0", "99999999999999999999"} {
			f.Add([]byte(`{"t":"sub","n":` + number + `,"scopes":[` + scopes + `]}`))
			f.Add([]byte(`{"t":"sub","n":` + number + `,"scopes":[` + scopes + `],"deflate":true}`))
		}
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		c, err := wire.ParseCommand(text)
		if err != nil {
			if !errors.Is(err, wire.ErrNoCommand) {
				t.Errorf("%q: %v", text, err)
			}
			return
		}
		if want := (wire.Command{}); json.Unmarshal(text, &want) == nil && !reflect.DeepEqual(c, want) {
			t.Errorf("%q: parsed as %+v, want %+v", text, c, want)
		}
		names := []string{}
		switch c.Type {
		case "":
			t.Errorf("%q: a command without a type", text)
		case "unsub":
			names = append(names, c.Scope)
		case "sub":
			for _, s := range c.Scopes {
				names = append(names, s.Scope)
			}
			if len(names) == 0 {
				t.Errorf("%q: a subscribe without scopes", text)
			}
		}
		for _, name := range names {
			if name == "" || len(name) > wire.MaxScopeName {
				t.Errorf("%q: a scope with the name %q", text, name)
			}
		}
	})
}

// encoding/json reads what Encode writes.
func FuzzEncode(f *testing.F) {
	f.Add("s", "i", "target", "<p>&</p>", int64(1))
	f.Add("\x00", "\u2028", "\"", "</script>\\", int64(-1))
	f.Fuzz(func(t *testing.T, scope, instance, target, html string, n int64) {
		for _, s := range []string{scope, instance, target, html} {
			if !utf8.ValidString(s) {
				return
			}
		}
		for _, want := range []wire.Frame{
			{Type: "ok", Number: n, Scope: scope, Instance: &instance, Revision: wire.Rev(n), Version: target, Token: html, Fragments: []wire.Piece{{target, wire.Rev(n), html}}},
			{Type: "f", Instance: &instance, Revision: wire.Rev(n), Target: target, HTML: html},
			{Type: "l", Instance: &instance, Revision: wire.Rev(n), Base: html, Version: scope, Target: target,
				Gone: []string{scope}, Changes: []wire.Change{{Item: target, After: &instance}, {Item: scope, HTML: &html}}},
			{Type: "no", Number: n, Scope: scope, Reason: wire.Reason(target), After: n},
			{Type: "hello", Heartbeat: n, Build: html},
		} {
			var got wire.Frame
			if err := json.Unmarshal(wire.Encode(want), &got); err != nil {
				t.Fatalf("%s: %v", wire.Encode(want), err)
			}
			if !reflect.DeepEqual(got, want) {
				t.Errorf("read back %+v, want %+v", got, want)
			}
		}
	})
}
