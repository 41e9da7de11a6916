package wire

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"

	"github.com/lockstep-go/lockstep/actors"
)

// Subprotocol is the WebSocket subprotocol of this version.
const Subprotocol = "lockstep.v1"

// AnyVersion is the subprotocol that clients and servers of every version know. A client offers it beside its own version. A
// server that knows none of the offered versions selects it and closes with CloseVersion, because a browser does not tell a page
// why a handshake failed.
const AnyVersion = "lockstep"

// Limits of the protocol.
const (
	MaxFrameBytes = 128 << 10 // size of a client's frame
	MaxScopes     = 1000      // objects on one page
	MaxTargets    = 1000      // targets in one scope
	MaxTokenBytes = 64 << 10  // size of an encoded token
	MaxInflated   = 256 << 10 // size of a token's content
	MaxScopeName  = 32        // bytes of the name that a client gives a scope
)

// Target is one thing that a page shows of an actor: a component, or the value of an observable.
type Target struct {
	Component string          // the component's name, or "=" and the name of the observable
	Key       string          // of a keyed component
	Params    json.RawMessage // of a keyed component, as the server encoded them
}

// Name returns the target's name in a page: 22 characters of a hash of actor, component, key and parameters. It reveals none of
// them, and different targets have different names.
func (t Target) Name(of actors.Address) string {
	text := make([]byte, 0, 192) // on the stack
	for _, part := range []string{of.Type, of.ID, t.Component, t.Key, string(t.Params)} {
		text = append(binary.BigEndian.AppendUint64(text, uint64(len(part))), part...)
	}
	sum := sha256.Sum256(text)
	return base64.RawURLEncoding.EncodeToString(sum[:16])
}

// Nesting is among the refused operations of a Version if a component of the scope contains a component or a value. The hub must render
// such a scope to learn what it depends on.
const Nesting = "+"

// Version names exactly what a build renders from a committed state, for a viewer to whom the policies refuse some operations. refused
// is sorted. Two equal versions mean equal HTML.
func Version(s actors.Stamp, build string, refused ...string) string {
	if s.Digest != "" { // equal rows have different revisions in different processes
		s.Revision, s.Message = 0, s.Digest
	}
	var buf [128]byte
	text := binary.BigEndian.AppendUint64(buf[:0], uint64(s.Revision))
	for _, part := range []string{s.Instance, s.Message, build} {
		text = appendField(text, part)
	}
	for _, operation := range refused {
		text = appendField(text, operation)
	}
	sum := sha256.Sum256(text)
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// Reason is why a scope was refused or its subscription ended.
type Reason string

// All reasons. docs/internals/protocol.md describes what a client does after each.
const (
	Denied     Reason = "denied"
	Unknown    Reason = "unknown"
	BadToken   Reason = "bad_token"
	Stale      Reason = "stale"
	Limit      Reason = "limit"
	BadRequest Reason = "bad_request"
	Later      Reason = "later"
	Undecided  Reason = "undecided"
	Newer      Reason = "newer"
	Failed     Reason = "error"
)

// Retry reports whether a client may ask again with the same token.
func (r Reason) Retry() bool { return r == Later || r == Undecided || r == Newer || r == Failed }

// Close codes beside those of RFC 6455.
const (
	CloseProtocol = 4400 // too many frames that are not commands
	CloseStalled  = 4408 // no answer to a heartbeat, or a client that reads too slowly
	CloseVersion  = 4426 // another version of the protocol, or a token that this build cannot serve
	CloseTooMany  = 4429 // too many connections of one user, session or address
)
