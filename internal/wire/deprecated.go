package wire

// ErrExpired is returned for a token that is too old.
//
// Deprecated: Use [ErrStaleToken], which is the same error.
var ErrExpired = ErrStaleToken

// ErrUnknownKey is returned for a token whose key is no longer in use.
//
// Deprecated: Use [ErrStaleToken], which is the same error.
var ErrUnknownKey = ErrStaleToken

// Expired is the reason for a token that is too old.
//
// Deprecated: Use [Stale].
const Expired = Stale

// UnknownKey is the reason for a token whose key is no longer in use. It is a variable, because a switch with cases for
// both Expired and UnknownKey would not compile with two equal constants.
//
// Deprecated: Use [Stale].
var UnknownKey = Stale

// CloseRevoked is the close code for a client that must not reconnect.
//
// Deprecated: The hub does not send it. After a revocation it closes with 1012, and the application's middleware decides
// about the next connection.
const CloseRevoked = 4401

// AppendLive appends an "f" frame.
//
// Deprecated: Use [AppendFragment].
func AppendLive(to []byte, instance string, r Revision, target string, html []byte) []byte {
	return AppendFragment(to, instance, r, target, html)
}

// AppendPatch appends an "l" frame.
//
// Deprecated: Use [AppendListChange].
func AppendPatch(to []byte, f Frame) []byte { return AppendListChange(to, f) }

// fillScopes sets Scopes in a "sub" that names its one scope with Scope and Token.
func (c *Command) fillScopes() {
	if len(c.Scopes) == 0 && c.Token != "" {
		c.Scopes = []Subscribe{{Scope: c.Scope, Token: c.Token}}
	}
}

// withTokenSize sets the deprecated fields for a token with this many targets and bytes.
func (e *PageTooLarge) withTokenSize(targets, bytes, maxBytes int) *PageTooLarge {
	e.Targets, e.MaxTargets, e.Bytes, e.MaxBytes = targets, MaxTargets, bytes, maxBytes
	return e
}
