package wire_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

var key1, key2 = []byte(strings.Repeat("1", 32)), []byte(strings.Repeat("2", 32))

func sealer(t testing.TB, keys ...[]byte) *wire.Sealer {
	t.Helper()
	s, err := wire.NewSealer(keys, 0)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func seal(t testing.TB, s *wire.Sealer, token wire.Token) string {
	t.Helper()
	text, err := s.Seal(token)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

var hostile = []string{"a", "A", "a ", "é", "e\u0301", "</template><script>", `"onload="x`, "<!--", "javascript:x", "\u2028", "😀", "😁", "a b", "a_b", "a/b", "&amp;", strings.Repeat("k", 300)}

func TestStableTokensShareANonceOnlyIfTheyAreEqual(t *testing.T) {
	s, now := sealer(t, key1), time.Now().Truncate(time.Second)
	nonces := map[string]bool{}
	for _, token := range []wire.Token{
		{Viewer: "a", Issued: now},
		{Viewer: "b", Issued: now},
		{Viewer: "a", Issued: now.Add(time.Nanosecond)},
		{Viewer: "a", Issued: now.Add(time.Second)},
		{Viewer: "a", Issued: now, Actor: actors.Address{ID: "1"}},
	} {
		for _, variant := range []string{"", "other"} {
			text, _ := s.SealStable(token, variant)
			if opened, err := s.Open(text); err != nil || opened.Viewer != token.Viewer {
				t.Fatalf("opened %+v, %v", opened, err)
			}
			nonce := text[9:41] // after the id of the key
			if again, _ := s.SealStable(token, variant); again != text || nonces[nonce] {
				t.Errorf("%+v, %q: the text has changed, or has the nonce of another token", token, variant)
			}
			nonces[nonce] = true
		}
	}
}

// During a deploy, each build opens the tokens of the other one.
func TestU6_TokensAreThoseOfRelease07(t *testing.T) {
	const ( // both were sealed by release 0.7
		sealed      = "dc76d0b1.ZmxhdAAAAAHRWbRqDOyTUdrNinl8PANN3657hc6HT4LbVEYTpCM7csYPKuScDxyFedp1nVP1rZ3F80uMT6qxxp9KdGVcGzDDm-GnwLA3Hyt-35xUhYM"
		withoutMark = "dc76d0b1.pUsFQQv6HrnRWbRqDOyTUdrNinl8PANNr1XwBLHbsNj7J7AHW4l_T_X5D_LlrGvRTN3Zdp3pd9Y7clJ1IkRNcutkYKj7AzbJFExksgi4KWZ-wqO167k"
	)
	token := wire.Token{
		Actor: actors.Address{Type: "cart", ID: "a"}, Viewer: "v", Fingerprint: "f", Language: "de", Lazy: true, Page: 7, Route: "/cart",
		Issued: time.Unix(1_800_000_000, 0), Targets: []wire.Target{{Component: "=n"}, {Component: "line", Key: "k", Params: []byte("1")}},
	}
	s, err := wire.NewSealer([][]byte{[]byte(strings.Repeat("7", 32))}, math.MaxInt64)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := s.SealStable(token, ""); got != sealed {
		t.Errorf("sealed as %s, %v", got, err)
	}
	if got, err := s.Open(sealed); !reflect.DeepEqual(got, token) {
		t.Errorf("opened as %+v, %v", got, err)
	}
	if _, err := s.Open(withoutMark); !errors.Is(err, wire.ErrBadToken) {
		t.Errorf("a token without the mark of the format: %v, want %v", err, wire.ErrBadToken)
	}
}

func TestC8_OpenReturnsWhatWasSealed(t *testing.T) {
	s := sealer(t, key1)
	for _, text := range hostile {
		params, err := json.Marshal(map[string]string{"p": text})
		if err != nil {
			t.Fatal(err)
		}
		want := wire.Token{Actor: actors.Address{Type: "cart", ID: text}, Viewer: "v", Issued: time.Unix(time.Now().Unix(), 0),
			Targets: []wire.Target{{Component: "c", Key: text, Params: params}, {Component: "=n", Params: json.RawMessage(`{"p":"<&>` + "\u2028" + `"}`)}}}
		for range 2 { // the second time it is large enough to be compressed
			got, err := s.Open(seal(t, s, want))
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%+v came back as %+v, %v", want, got, err)
			}
			for i := range 20 {
				want.Targets = append(want.Targets, wire.Target{Component: "line", Key: fmt.Sprint(text, i)})
			}
		}
	}
}

// A page must not reveal ids, keys or parameters: an actor's id may be a session's.
func TestTokensHideTheirContent(t *testing.T) {
	s := sealer(t, key1)
	token := wire.Token{Actor: actors.Address{Type: "cart", ID: "secret-id"}, Targets: []wire.Target{{Component: "line", Key: "secret-key"}}}
	first, second := seal(t, s, token), seal(t, s, token)
	if first == second {
		t.Error("two tokens of one actor are equal")
	}
	_, encoded, _ := strings.Cut(first, ".")
	raw, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil {
		t.Fatal(err)
	}
	for _, word := range []string{"secret", "cart", "line"} {
		if bytes.Contains(raw, []byte(word)) {
			t.Errorf("the token contains %q", word)
		}
	}
}

func TestR59_DifferentTargetsHaveDifferentNames(t *testing.T) {
	seen := map[string]string{}
	for _, id := range hostile {
		for _, key := range append(hostile, "") {
			for _, component := range []string{"c", "=c"} {
				for _, params := range []string{"", "{}"} {
					name := wire.Target{Component: component, Key: key, Params: json.RawMessage(params)}.Name(actors.Address{Type: "t", ID: id})
					target := fmt.Sprintf("%q %q %q %q", id, component, key, params)
					if other, ok := seen[name]; ok {
						t.Errorf("%s and %s have the name %s", target, other, name)
					}
					seen[name] = target
					if len(name) != 22 || strings.Trim(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") != "" {
						t.Errorf("%s has the name %q", target, name)
					}
				}
			}
		}
	}
	a := wire.Target{Component: "ab", Key: "c"}.Name(actors.Address{Type: "t", ID: "x"})
	b := wire.Target{Component: "a", Key: "bc"}.Name(actors.Address{Type: "t", ID: "x"})
	if a == b {
		t.Error("two targets have the same name because their parts are joined without lengths")
	}
}

func TestVersionsDifferIfAnythingOfTheSnapshotDiffers(t *testing.T) {
	stamp := actors.Stamp{Instance: "i", Revision: 7, Message: "m"}
	version := wire.Version(stamp, "b")
	if again := wire.Version(stamp, "b"); again != version {
		t.Errorf("%s and %s for the same snapshot", version, again)
	}
	for _, other := range []string{
		wire.Version(actors.Stamp{Instance: "j", Revision: 7, Message: "m"}, "b"),
		wire.Version(actors.Stamp{Instance: "i", Revision: 8, Message: "m"}, "b"),
		wire.Version(actors.Stamp{Instance: "i", Revision: 7, Message: "n"}, "b"),
		wire.Version(actors.Stamp{Instance: "im", Revision: 7}, "b"),
		wire.Version(stamp, "c"),
	} {
		if other == version {
			t.Error("two snapshots have the same version")
		}
	}
}

func TestC8_ChangedTokensAreRefused(t *testing.T) {
	s := sealer(t, key1)
	text := seal(t, s, wire.Token{Actor: actors.Address{Type: "cart", ID: "a"}, Targets: []wire.Target{{Component: "n"}}})
	for i := range len(text) {
		for _, bit := range []byte{1, 2, 4, 8, 16, 32, 64} {
			bad := []byte(text)
			bad[i] ^= bit
			if got, err := s.Open(string(bad)); err == nil {
				t.Fatalf("with bit %d of byte %d flipped it opens as %+v", bit, i, got)
			}
		}
		if _, err := s.Open(text[:i]); err == nil {
			t.Fatalf("cut to %d bytes it opens", i)
		}
	}
}

func TestR42_KeysRotate(t *testing.T) {
	token := wire.Token{Actor: actors.Address{Type: "cart", ID: "a"}}
	old := seal(t, sealer(t, key1), token)
	both := sealer(t, key2, key1)
	if _, err := both.Open(old); err != nil {
		t.Errorf("a token of the old key: %v", err)
	}
	if _, err := sealer(t, key1, key2).Open(seal(t, both, token)); err != nil {
		t.Errorf("a process that still encrypts with the old key: %v", err)
	}
	if _, err := sealer(t, key2).Open(seal(t, both, token)); err != nil {
		t.Errorf("a token of the new key: %v", err)
	}
	if _, err := sealer(t, key2).Open(old); !errors.Is(err, wire.ErrStaleToken) {
		t.Errorf("after the old key was removed: %v, want %v", err, wire.ErrStaleToken)
	}
	for name, keys := range map[string][][]byte{"no key": nil, "a short key": {key1[:31]}, "a short old key": {key1, {}}} {
		if _, err := wire.NewSealer(keys, 0); err == nil {
			t.Errorf("%s was accepted", name)
		}
	}
}

func TestR41_TokensBecomeStale(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := sealer(t, key1)
		text := seal(t, s, wire.Token{Actor: actors.Address{Type: "cart", ID: "a"}})
		for _, c := range []struct {
			after time.Duration
			want  error
			ages  bool // a page should get a new one
		}{{wire.DefaultTokenAge/2 - time.Minute, nil, false}, {2 * time.Minute, nil, true}, {wire.DefaultTokenAge / 2, wire.ErrStaleToken, false}} {
			time.Sleep(c.after)
			token, err := s.Open(text)
			if !errors.Is(err, c.want) || (err == nil && s.Ages(token) != c.ages) {
				t.Errorf("after %v more: %+v, %v, want %v", c.after, token, err, c.want)
			}
		}
	})
}

func TestViewersAreIdentifiedByAKeyedHash(t *testing.T) {
	s := sealer(t, key1)
	viewer := s.Viewer("alice", "session1")
	if again := s.Viewer("alice", "session1"); again != viewer || strings.Contains(viewer, "alice") {
		t.Errorf("%s, then %s", viewer, again)
	}
	for _, other := range []string{s.Viewer("alice", "session2"), s.Viewer("alic", "esession1"), sealer(t, key2).Viewer("alice", "session1")} {
		if other == viewer {
			t.Error("two viewers have the same hash")
		}
	}
}

func TestTokensHaveLimits(t *testing.T) {
	s := sealer(t, key1)
	rnd := rand.New(rand.NewPCG(1, 2))
	random := func(n int) string {
		text := make([]byte, n)
		for i := range text {
			text[i] = byte(rnd.UintN(256))
		}
		return string(text)
	}
	for name, targets := range map[string][]wire.Target{
		"targets":          make([]wire.Target, wire.MaxTargets+1),
		"compressed bytes": {{Component: "c", Key: random(wire.MaxTokenBytes)}},
		"bytes":            {{Component: "c", Key: strings.Repeat("a", wire.MaxInflated)}},
	} {
		_, err := s.Seal(wire.Token{Actor: actors.Address{Type: "cart", ID: "a"}, Targets: targets})
		if large, ok := errors.AsType[*wire.PageTooLarge](err); !ok || large.Count <= large.Max || large.Advice == "" {
			t.Errorf("too many %s: %v", name, err)
		}
	}
	if _, err := s.Open(seal(t, s, wire.Token{Targets: []wire.Target{{Component: "c", Key: strings.Repeat("a", wire.MaxInflated-100)}}})); err != nil {
		t.Errorf("a token just below the limit: %v", err)
	}
}

func FuzzOpen(f *testing.F) {
	s := sealer(f, key1)
	good := seal(f, s, wire.Token{Actor: actors.Address{Type: "cart", ID: "a"}, Targets: []wire.Target{{Component: "n"}}})
	for _, text := range []string{"", ".", good, good[:len(good)-1], good + "A", "00000000." + good, strings.ToUpper(good), good[:9], strings.Repeat("a", 100_000)} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		token, err := s.Open(text)
		if err == nil && (token.Actor != actors.Address{Type: "cart", ID: "a"} || len(token.Targets) != 1) {
			t.Errorf("%q opened as %+v", text, token)
		}
		if err != nil && !errors.Is(err, wire.ErrBadToken) && !errors.Is(err, wire.ErrStaleToken) {
			t.Errorf("%q: %v", text, err)
		}
	})
}
