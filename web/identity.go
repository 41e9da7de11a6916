package web

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
)

// maxSealedBytes limits the principal and the session of a sealed identity together, because each form has a copy.
const maxSealedBytes = 255

// identitySealer encrypts the principal and session of a visitor for the keys of forms. It has an entry for each of Config.Keys: the first
// one seals, and all of them open. A sealed identity does not expire, because a page can stay open for longer than its token is valid.
type identitySealer []identityKey

type identityKey struct {
	aead  cipher.AEAD
	nonce []byte // derives the nonce from the identity, so that all pages of a session have the same text
}

func newIdentitySealer(keys [][]byte) (sealer identitySealer) {
	for _, key := range keys {
		block, _ := aes.NewCipher(macOf(key, []byte("lockstep form identity encryption"))) // 32 bytes are a valid key
		aead, _ := cipher.NewGCM(block)                                                    // AES has the size of block that it needs
		sealer = append(sealer, identityKey{aead, macOf(key, []byte("lockstep form identity nonce"))})
	}
	return sealer
}

func macOf(key, text []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write(text)
	return mac.Sum(nil)
}

// seal returns the text of an identity, or "" if that is empty or too long.
func (s identitySealer) seal(who Identity) string {
	if size := len(who.Principal) + len(who.Session); size == 0 || size > maxSealedBytes {
		return ""
	}
	plain := append([]byte{byte(len(who.Principal))}, who.Principal+who.Session...)
	nonce := macOf(s[0].nonce, plain)[:s[0].aead.NonceSize()]
	return base64.RawURLEncoding.EncodeToString(append(nonce, s[0].aead.Seal(nil, nonce, plain, nil)...))
}

// open returns the identity of a text, and reports whether seal has made that.
func (s identitySealer) open(text string) (Identity, bool) {
	if len(text) > 2*maxSealedBytes {
		return Identity{}, false
	}
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	for _, key := range s {
		size := key.aead.NonceSize()
		if err != nil || len(sealed) < size {
			break
		}
		if plain, err := key.aead.Open(nil, sealed[:size], sealed[size:], nil); err == nil {
			end := 1 + int(plain[0])
			return Identity{Principal: string(plain[1:end]), Session: string(plain[end:])}, true
		}
	}
	return Identity{}, false
}
