package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// A key belongs to the person (S35). What the database stores is a hash that includes a session, because the stored keys of all releases
// do. So a repeat after another sign-in must find the first session. The key of a form carries it, sealed. For other
// keys, and without Config.Keys, the database remembers it.

// keyScoper is a performer that knows what its keys are for.
type keyScoper interface {
	// keyScope returns what, besides the visitor, makes equal keys differ. It returns "" if the handler stores no keys.
	keyScope(r *http.Request) string
}

// keyUse is what the database knows about the key of a request.
type keyUse int

const (
	keyUnchecked     keyUse = iota // there is no key, or it cannot be looked up
	keyUnused                      // no earlier request has stored it
	keyUsedAlike                   // with the same input
	keyUsedOtherwise               // with another input
)

func useOf(isUsed, isAlike bool) keyUse {
	switch {
	case !isUsed:
		return keyUnused
	case isAlike:
		return keyUsedAlike
	}
	return keyUsedOtherwise
}

// refusedRepeat is the cause of an Error with CodeNotKnown. It wraps nothing, so that the Error is not taken for a refusal.
type refusedRepeat struct{ reason error }

func (*refusedRepeat) Error() string { return "the key is used, and the input cannot be compared" }

// notKnown returns the Error for a request whose key is used. reason is what it would otherwise be refused for, or nil.
func notKnown(reason error) error {
	if reason == nil {
		return newError(http.StatusConflict, CodeNotKnown, nil)
	}
	return newError(http.StatusConflict, CodeNotKnown, &refusedRepeat{reason})
}

// keyUsed returns the Error for a request whose key is used for another input. It also names the wrong fields, which may be nil.
func keyUsed(fields *wrongFields) error {
	if fields == nil {
		return newError(http.StatusUnprocessableEntity, CodeKeyUsed, nil)
	}
	return newError(http.StatusUnprocessableEntity, CodeKeyUsed, fields)
}

// storedKeys are the hashes of a request's key. Both are "" if it has none.
type storedKeys struct {
	Submit string `json:"submit"` // the key of the message or of the transaction
	Files  string `json:"files"`  // from which the keys of its files are made
}

// sentKey returns the key of the request as it was sent, or "".
func (p *post) sentKey() string {
	return cmp.Or(p.form.Get(viewserver.FieldKey), p.r.Header.Get("Idempotency-Key"))
}

// senders are the identities that a request has to do with.
type senders struct {
	now      Identity // of the request
	sealed   Identity // for which the form was rendered
	isSealed bool     // the key names one
	key      string   // from which sealed was taken
}

// identify returns the identities of the request. It finds them again if the key has arrived since, behind a file.
func (p *post) identify() senders {
	if p.senders == nil || p.senders.key != p.sentKey() {
		p.senders = &senders{now: p.live.cfg.Identify(p.r), key: p.sentKey()}
		p.senders.sealed, p.senders.isSealed = p.live.identities.open(form.ParseKey(p.form.Get(viewserver.FieldKey)).Visitor)
	}
	return *p.senders
}

// first returns the sender, with the session in which the form was rendered if that is known. Two visitors who have not signed in are
// the same person if they have the same form.
func (s senders) first() Identity {
	if s.isSealed && s.sealed.Principal == s.now.Principal {
		return s.sealed
	}
	return s.now
}

// otherKey returns a second hash under which an earlier request may be stored, or "".
func (p *post) otherKey() string {
	who, key := p.identify(), form.ParseKey(p.form.Get(viewserver.FieldKey))
	switch {
	case p.keys.keyScope(p.r) == "":
		return ""
	case who.first().Session != who.now.Session: // by a process that cannot open the seal, and knows only the present session
		return p.keysOf(who.now).Submit
	case who.now.Principal != "" && who.sealed.Principal == "" && key.User == "" && key.IsRandom: // before the visitor signed in
		return p.keysOf(who.sealed).Submit
	}
	return ""
}

// storedKeys returns the hashes of the request's key. They differ between people and between operations, even if their keys are the same.
func (p *post) storedKeys() (storedKeys, error) {
	if p.stored == nil {
		keys, err := p.makeKeys()
		if err != nil {
			return storedKeys{}, err
		}
		p.stored = &keys
	}
	return *p.stored, nil
}

func (p *post) makeKeys() (storedKeys, error) {
	who := p.identify()
	switch {
	case p.sentKey() == "", p.keys.keyScope(p.r) == "": // each call of a Handle gets its own files, because it may delete them
		return storedKeys{}, nil
	case who.isSealed && who.sealed.Principal == who.now.Principal && len(p.live.cfg.Keys) > 0: // otherwise no other process opens the seal
		return p.keysOf(who.sealed), nil
	case who.isSealed && p.checkSender() != nil: // the request is refused, and the keys only show whether the first user's was stored
		return p.keysOf(who.sealed), nil
	case who.now.Principal == "", who.now.Session == "":
		return p.keysOf(who.first()), nil
	}
	return p.firstKeys(who.first())
}

func (p *post) keysOf(who Identity) storedKeys {
	hash := func(scope string) string {
		return "form:" + base64.RawURLEncoding.EncodeToString(hashOf(who.Principal, who.Session, p.sentKey(), scope))
	}
	return storedKeys{Submit: hash(p.keys.keyScope(p.r)), Files: hash(p.what)}
}

// firstKeys returns the hashes that the first request of a principal with this key had. It stores them if this is the first one, which costs
// a commit. It stores nothing for a visitor who has passed neither the policy nor, with a file, the fileGate.
func (p *post) firstKeys(sender Identity) (storedKeys, error) {
	keys := p.keysOf(sender)
	db := p.live.rt
	if db.CheckTx(reflect.TypeFor[*sql.Tx]()) != nil {
		return keys, nil
	}
	mayStore := p.isAllowed || len(p.attached.files) > 0
	name := "first:" + base64.RawURLEncoding.EncodeToString(hashOf(sender.Principal, p.sentKey(), p.what, p.keys.keyScope(p.r)))
	var written store.Written
	var err error
	if mayStore {
		remember := func(context.Context, any, actors.Tx) (json.RawMessage, error) { return json.Marshal(keys) }
		written, err = db.WriteRows(p.r.Context(), store.RowsWrite{Key: name, Write: remember})
	} else {
		written, err = readWritten(p.r.Context(), db, name)
	}
	if err == nil && written.Repeated {
		err = json.Unmarshal(written.Result, &keys)
	}
	if err != nil {
		return storedKeys{}, fmt.Errorf("find the first session of a key: %w", err)
	}
	return keys, nil
}

// hashOf returns a hash that differs for all lists of texts.
func hashOf(parts ...string) []byte {
	var text []byte
	for _, part := range parts {
		text = append(binary.BigEndian.AppendUint64(text, uint64(len(part))), part...)
	}
	sum := sha256.Sum256(text)
	return sum[:]
}
