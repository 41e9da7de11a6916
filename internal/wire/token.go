package wire

import (
	"bytes"
	"compress/flate"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/crypto/chacha20poly1305"

	"github.com/lockstep-go/lockstep/actors"
)

var (
	// ErrBadToken is returned for a token that is not authentic.
	ErrBadToken = errors.New("the token is not authentic")
	// ErrStaleToken is returned for a token that is too old, or whose key is no longer in use.
	ErrStaleToken = errors.New("the token is too old or its key is no longer in use")
)

// Token names the targets that a page shows of one actor. It proves that a server rendered the page, and grants no access. It is
// encrypted, so a page does not reveal actor ids, keys or parameters.
type Token struct {
	Actor   actors.Address
	Targets []Target
	Viewer  string    // Sealer.Viewer of the only viewer who may use it
	Issued  time.Time // in seconds

	// Fingerprint identifies the Go types of the parameters in Actor.ID and Targets, in the build that encoded them. It is "" if there are
	// no parameters.
	Fingerprint string

	// Language is that of the page, in which the hub renders its updates. It contains no NUL.
	Language string

	// MustExist is set if the page does not show an actor that has no stored state.
	MustExist bool

	// Lazy is set if nothing else on the page may wait for the actor. It is ignored together with MustExist.
	Lazy bool

	// For operators. Both are zero if the object was rendered as part of an update.
	Page  PageID
	Route string // the pattern of the page, like /orders/{id}
}

// Sealer encrypts and decrypts tokens. It is safe for concurrent use.
type Sealer struct {
	keys    []sealKey // the current one first
	viewers sync.Pool // of hash.Hash, keyed
	nonces  []byte    // the key of the nonces of SealStable
	age     time.Duration
	forms   [][]byte // the result of FormKeys
}

type sealKey struct {
	id   string
	aead cipher.AEAD
}

// MinKeyBytes is the minimum length of a key.
const MinKeyBytes = 32

// DefaultTokenAge is how long a page can use its token unless the configuration says otherwise. A page gets a new token when it
// subscribes with one that has reached half of its age.
const DefaultTokenAge = 7 * 24 * time.Hour

// NewSealer returns a Sealer that encrypts with the first key and decrypts with all of them. Age 0 is DefaultTokenAge.
func NewSealer(keys [][]byte, age time.Duration) (*Sealer, error) {
	if len(keys) == 0 {
		return nil, errors.New("no key: configure at least one of 32 random bytes")
	}
	s := &Sealer{age: age}
	if s.age == 0 {
		s.age = DefaultTokenAge
	}
	for i, key := range keys {
		if len(key) < MinKeyBytes {
			return nil, fmt.Errorf("key %d has %d bytes, must have at least %d", i+1, len(key), MinKeyBytes)
		}
		aead, err := chacha20poly1305.NewX(derive(key, "token"))
		if err != nil {
			return nil, fmt.Errorf("key %d: %w", i+1, err)
		}
		s.keys = append(s.keys, sealKey{hex.EncodeToString(derive(key, "id")[:4]), aead})
		s.forms = append(s.forms, derive(key, "edit form"))
	}
	s.nonces = derive(keys[0], "token nonce")
	viewer := derive(keys[0], "viewer")
	s.viewers.New = func() any { return hmac.New(sha256.New, viewer) }
	return s, nil
}

// derive returns a key for one purpose, so that no key serves two.
func derive(key []byte, purpose string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte("lockstep " + purpose))
	return mac.Sum(nil)
}

// Viewer returns a keyed hash of a viewer's principal and session. It reveals neither.
func (s *Sealer) Viewer(principal, session string) string {
	mac := s.viewers.Get().(hash.Hash)
	defer s.viewers.Put(mac)
	mac.Reset()
	var buf [128]byte
	who := append(strconv.AppendInt(buf[:0], int64(len(principal)), 10), ':')
	mac.Write(append(append(who, principal...), session...))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(buf[:0])[:12])
}

// FormKeys returns the keys with which packages views and web seal the fields of edit forms, the current one first. They serve no other
// purpose. The caller must not change them.
func (s *Sealer) FormKeys() [][]byte { return s.forms }

// SignLanguage returns a language with a proof that a server has rendered a page in it.
func (s *Sealer) SignLanguage(language string) string {
	return language + "." + s.Viewer("\x00language", language) // the NUL separates it from the hashes of viewers
}

// VerifyLanguage returns the language in a result of SignLanguage, or "" if the current key has not signed it.
func (s *Sealer) VerifyLanguage(signed string) string {
	language, _, ok := strings.Cut(signed, ".")
	if !ok || !hmac.Equal([]byte(signed), []byte(s.SignLanguage(language))) {
		return ""
	}
	return language
}

// PageTooLarge is the error of a page that shows more than the limits allow.
type PageTooLarge struct {
	What       string // what there is too much of, in the plural
	Count, Max int
	Advice     string
}

func (e *PageTooLarge) Error() string {
	return fmt.Sprintf("%d %s, the limit is %d: %s", e.Count, e.What, e.Max, e.Advice)
}

func tooLarge(what string, count, limit int) *PageTooLarge {
	return &PageTooLarge{What: what, Count: count, Max: limit, Advice: "split the object into several, or show its rows with a views.List"}
}

// Seal encrypts a token with the current key. It sets Issued if that is zero. If the token is too large, the error is a
// *PageTooLarge.
func (s *Sealer) Seal(t Token) (string, error) {
	return s.seal(t, func(nonce, _ []byte) { rand.Read(nonce) }) // it never fails
}

// SealStable is like Seal, but returns the same text for equal tokens with an equal variant. That includes Issued, to the nanosecond. The
// variant does not become a part of the token. Two results reveal only whether they are equal.
func (s *Sealer) SealStable(t Token, variant string) (string, error) {
	return s.seal(t, func(nonce, plain []byte) {
		// The nonce is a keyed hash of all that is encrypted, so two different contents never share one.
		mac := hmac.New(sha256.New, s.nonces)
		mac.Write(appendField(binary.AppendUvarint(nil, uint64(t.Issued.Nanosecond())), variant))
		mac.Write(plain)
		copy(nonce, mac.Sum(nil))
	})
}

func (s *Sealer) seal(t Token, fillNonce func(nonce, plain []byte)) (string, error) {
	if len(t.Targets) > MaxTargets {
		return "", tooLarge("components in one object", len(t.Targets), MaxTargets)
	}
	if t.Issued.IsZero() {
		t.Issued = time.Now()
	}
	plain := appendToken(append(make([]byte, 0, 160), stored), t)
	if len(plain) > MaxInflated {
		return "", tooLarge("bytes of keys and parameters in one object", len(plain), MaxInflated)
	}
	if len(plain) > deflateFrom {
		plain = deflate(plain[1:])
	}
	key := s.keys[0]
	sealed := make([]byte, chacha20poly1305.NonceSizeX, chacha20poly1305.NonceSizeX+len(plain)+chacha20poly1305.Overhead)
	fillNonce(sealed, plain)
	copy(sealed, flatMark)
	sealed = key.aead.Seal(sealed, sealed, plain, nil)
	var buf [320]byte
	text := string(spelling.AppendEncode(append(append(buf[:0], key.id...), '.'), sealed))
	if len(text) > MaxTokenBytes {
		return "", tooLarge("bytes of compressed keys and parameters in one object", len(text), MaxTokenBytes)
	}
	return text, nil
}

// flatMark begins the nonce of each token. It names the format, in which all targets stand directly in their Object. Release 0.7 refuses a
// token without it. The other 16 bytes of the nonce are random, or a keyed hash.
const flatMark = "flat\x00\x00\x00\x01"

// spelling is strict, so that a token can be written in one way only.
var spelling = base64.RawURLEncoding.Strict()

// Open decrypts a token. The error is ErrBadToken or ErrStaleToken.
func (s *Sealer) Open(text string) (Token, error) {
	id, encoded, ok := strings.Cut(text, ".")
	if !ok || len(id) != 8 || len(text) > MaxTokenBytes || strings.ContainsAny(encoded, "\r\n") {
		return Token{}, ErrBadToken
	}
	for _, key := range s.keys {
		if key.id != id {
			continue
		}
		t, err := key.open(encoded)
		if err != nil {
			return Token{}, ErrBadToken
		}
		if time.Since(t.Issued) > s.age {
			return Token{}, ErrStaleToken
		}
		return t, nil
	}
	return Token{}, ErrStaleToken
}

// Ages reports whether a page should get a new token, because this one has reached half of its age.
func (s *Sealer) Ages(t Token) bool { return time.Since(t.Issued) > s.age/2 }

func (k sealKey) open(encoded string) (Token, error) {
	sealed, err := spelling.DecodeString(encoded)
	if err != nil || len(sealed) < chacha20poly1305.NonceSizeX || !bytes.HasPrefix(sealed, []byte(flatMark)) {
		return Token{}, ErrBadToken
	}
	nonce, rest := sealed[:chacha20poly1305.NonceSizeX], sealed[chacha20poly1305.NonceSizeX:]
	plain, err := k.aead.Open(rest[:0], nonce, rest, nil)
	if err != nil || len(plain) == 0 {
		return Token{}, ErrBadToken
	}
	content := plain[1:]
	if plain[0] != stored {
		i := inflaters.Get().(*inflater)
		defer inflaters.Put(i)
		if content, err = i.inflate(content); err != nil {
			return Token{}, err
		}
	}
	return readToken(content)
}

// The first byte of a token's content is one of these: the rest is stored as it is, or compressed. Small contents are not: inflating them would take half
// of the time that opening the token takes.
const (
	stored      = 0
	compressed  = 1
	deflateFrom = 512
)

// deflaters has writers of more than 1 MB each, which a page must not allocate for each token.
var deflaters = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	return w
}}

func deflate(text []byte) []byte {
	buf := bytes.NewBuffer([]byte{compressed})
	w := deflaters.Get().(*flate.Writer)
	defer deflaters.Put(w)
	w.Reset(buf)
	w.Write(text) // a bytes.Buffer accepts everything
	w.Close()
	return buf.Bytes()
}

// inflater holds what inflating needs, more than 40 KiB, so that thousands of pages that reconnect together share a few.
type inflater struct {
	src   bytes.Reader
	flate io.ReadCloser
	text  bytes.Buffer
}

var inflaters = sync.Pool{New: func() any { return &inflater{flate: flate.NewReader(nil)} }}

func (i *inflater) inflate(packed []byte) ([]byte, error) {
	i.src.Reset(packed)
	i.text.Reset()
	if err := i.flate.(flate.Resetter).Reset(&i.src, nil); err != nil {
		return nil, err
	}
	if _, err := i.text.ReadFrom(io.LimitReader(i.flate, MaxInflated+1)); err != nil {
		return nil, err
	}
	if i.text.Len() > MaxInflated {
		return nil, fmt.Errorf("a token inflates to more than %d bytes", MaxInflated)
	}
	return i.text.Bytes(), nil
}

// separator stands between the viewer, the fingerprint, the language and mustExistMark, which share a field. Release 0.7 reads them there.
const (
	separator     = "\x00"
	mustExistMark = "!"
	lazyMark      = "~" // in place of mustExistMark
)

// viewerField returns the field that begins with the viewer. Empty parts at its end are left out.
func (t *Token) viewerField() string {
	switch {
	case t.MustExist:
		return strings.Join([]string{t.Viewer, t.Fingerprint, t.Language, mustExistMark}, separator)
	case t.Lazy:
		return strings.Join([]string{t.Viewer, t.Fingerprint, t.Language, lazyMark}, separator)
	case t.Language != "":
		return t.Viewer + separator + t.Fingerprint + separator + t.Language
	case t.Fingerprint != "":
		return t.Viewer + separator + t.Fingerprint
	}
	return t.Viewer
}

// setViewerField is the reverse of viewerField.
func (t *Token) setViewerField(field string) {
	t.Viewer, field, _ = strings.Cut(field, separator)
	t.Fingerprint, field, _ = strings.Cut(field, separator)
	t.Language, field, _ = strings.Cut(field, separator)
	t.MustExist, t.Lazy = field == mustExistMark, field == lazyMark
}

// appendToken appends a token's content: numbers as varints, and strings after their length.
func appendToken(to []byte, t Token) []byte {
	to = binary.AppendUvarint(to, uint64(t.Issued.Unix()))
	to = binary.AppendUvarint(to, uint64(t.Page))
	for _, s := range []string{t.Route, t.Actor.Type, t.Actor.ID, t.viewerField()} {
		to = appendField(to, s)
	}
	to = binary.AppendUvarint(to, uint64(len(t.Targets)))
	for _, target := range t.Targets {
		to = appendField(to, target.Component)
		to = appendField(to, target.Key)
		to = appendField(to, target.Params)
		to = append(to, 0) // release 0.7 reads a number after each target
	}
	return to
}

func appendField[T string | ~[]byte](to []byte, s T) []byte {
	return append(binary.AppendUvarint(to, uint64(len(s))), s...)
}

// readToken is the reverse of appendToken. The token keeps no reference to text.
func readToken(text []byte) (t Token, err error) {
	r := tokenReader{text: text}
	t.Issued = time.Unix(int64(r.number()), 0)
	t.Page, t.Route = PageID(r.number()), string(r.field())
	t.Actor.Type, t.Actor.ID = string(r.field()), string(r.field())
	t.setViewerField(string(r.field()))
	count := r.number()
	if count > MaxTargets {
		return Token{}, ErrBadToken
	}
	t.Targets = make([]Target, count)
	for i := range t.Targets {
		t.Targets[i] = Target{Component: string(r.field()), Key: string(r.field()), Params: bytes.Clone(r.field())}
		r.number() // always 0
	}
	if r.failed || len(r.text) > 0 {
		return Token{}, ErrBadToken
	}
	return t, nil
}

// tokenReader reads what appendToken wrote. After a failure it returns zero values.
type tokenReader struct {
	text   []byte
	failed bool
}

func (r *tokenReader) number() uint64 {
	n, size := binary.Uvarint(r.text)
	if size <= 0 {
		r.failed, r.text = true, nil
		return 0
	}
	r.text = r.text[size:]
	return n
}

// field returns a string, or nil for an empty one.
func (r *tokenReader) field() []byte {
	n := r.number()
	if n > uint64(len(r.text)) {
		r.failed, r.text = true, nil
	}
	if r.failed || n == 0 {
		return nil
	}
	s := r.text[:n]
	r.text = r.text[n:]
	return s
}
