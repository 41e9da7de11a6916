package editform

import (
	"bytes"
	"compress/flate"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"io"
	"reflect"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// Names of the hidden fields and radio buttons of an edit form. A field's name follows those that end with a colon.
const (
	FieldBase   = "_ls_base:"   // the field's token
	FieldChoice = "_ls_choice:" // KeepMine or UseSaved
	FieldMine   = "_ls_mine:"   // the token that KeepMine stands for
	FieldShows  = "_ls_shows:"  // the token of a later rendering that the untouched cells of a list show, after MayRepeat if that applies
	FieldRow    = "_ls_row"     // the token of a row that the token of its list does not describe
	FieldYield  = "_ls_yield"   // in the answer to UseSaved: the name of a cell that has got its stored value
)

// The ways to resolve a conflict.
const (
	KeepMine = "mine"
	UseSaved = "saved"
)

// MayRepeat begins the value of FieldShows if a submit of the list has got no answer.
const MayRepeat = "?"

// Form is one type of edit form.
type Form struct {
	Name   string       // of the message with its actor type, or of the views.FormType
	Record reflect.Type // a struct
	Keys   [][]byte     // the first one seals, and all open
}

// seen is a field as a form has shown it.
type seen struct {
	Base      *edit.Base      `json:"b,omitempty"`    // nil for a password, a button, or a file without ShowsFile
	Untouched hashes          `json:"u,omitempty"`    // of what a browser sends if the user leaves it alone
	IsFixed   bool            `json:"f,omitempty"`    // the user cannot change it
	IsSecret  bool            `json:"p,omitempty"`    // a password or a file, which is untouched whenever it is empty
	ShowsFile bool            `json:"file,omitempty"` // a file input whose base is the stored file, or no file
	CanVanish bool            `json:"v,omitempty"`    // a browser sends nothing if the user empties it
	IsEcho    bool            `json:"e,omitempty"`    // it is fixed, and shows what a request has sent in place of the stored value
	Unoffered json.RawMessage `json:"k,omitempty"`    // the elements of a slice for which the user has no box or option
	Locked    []string        `json:"l,omitempty"`    // the sorted values of the choices that are disabled
	Rows      []seenRow       `json:"r,omitempty"`    // of a list, one for each item
	IsSaved   bool            `json:"s,omitempty"`    // the rows are those of a submit, and have its keys

	IDs *idList   `json:"d,omitempty"`   // nil unless it is a list that is merged by the ids of its rows
	Set *edit.Set `json:"set,omitempty"` // nil unless it is a slice that is merged by its elements

	// Of a cell in such a list:
	IsOwn      bool `json:"own,omitempty"` // its base comes from a save or a choice of the user, so it can be newer than any rendering
	IsDisputed bool `json:"q,omitempty"`   // UseSaved gives up its entry

	lockedSums map[edit.Sum]bool // the values of Locked, once a request has needed them
}

// hasBaseOf reports whether two renderings of a field are about the same stored value.
func (s *seen) hasBaseOf(other *seen) bool {
	return s.Base != nil && other.Base != nil && *s.Base == *other.Base
}

// seenRow is an item of a list, or a row that the user has added.
type seenRow struct {
	Index int              `json:"i"`           // in the names of its fields, or noRow
	Key   string           `json:"k,omitempty"` // as in form.ShownRow
	Sum   edit.Sum         `json:"s"`
	Cells map[string]*seen `json:"c,omitempty"`

	IsSkipped bool `json:"x,omitempty"` // the template shows neither a field of it nor a button to remove it, so it always stays

	// In a list with IDs:
	ID         edit.Sum `json:"j,omitzero"`  // the sum of its id, or 0 if the form lacks that
	Closed     edit.Sum `json:"z,omitzero"`  // what its closed fields add to Sum
	IsGone     bool     `json:"g,omitempty"` // its item is removed, so it is stored as an added row
	IsDisputed bool     `json:"q,omitempty"` // UseSaved drops it if it is gone, and otherwise takes back its removal
}

const noRow = -1

// token is the content of a FieldBase. Its text is STORED.UNTOUCHED~SEALED:
//
//	STORED     a keyed hash of the base, which the client compares
//	UNTOUCHED  readable without a key, so that a form whose key is lost still shows which fields the user has changed
//	SEALED     the rest. It is encrypted, because the digest of a list includes fields that the page does not show.
//
// For a list with IDs, UNTOUCHED ends with idMark and the name of the id, from which the client learns how the list is merged.
// For a Set, it ends with idMark alone.
type token struct {
	destination
	seen
}

// rowToken is the content of a FieldRow.
type rowToken struct {
	destination
	Name    string `json:"n"`
	IsAdded bool   `json:"d,omitempty"`
	seenRow
}

const idMark = "*"

var spelling = base64.RawURLEncoding.Strict()

// write returns the text of the token of a field.
func (f Form) write(name string, t token) string {
	var stored []byte
	if t.Base != nil {
		base, _ := json.Marshal(t.Base) // it has only numbers and strings
		stored = mac(f.Keys[0], "stored", f.Name, name, firstMark(t.Actions), string(base))[:9]
	}
	untouched := string(t.Untouched)
	if t.Untouched = ""; t.IDs != nil {
		untouched += idMark + t.IDs.Name
	} else if t.Set != nil {
		untouched += idMark
	}
	return spelling.EncodeToString(stored) + "." + untouched + "~" + f.seal(FieldBase+name, untouched, t)
}

// read returns the token of a field, and reports whether it is authentic. Otherwise it has only Untouched.
func (f Form) read(name, text string) (t token, ok bool) {
	_, rest, _ := strings.Cut(text, ".")
	untouched, sealed, _ := strings.Cut(rest, "~")
	ok = f.open(FieldBase+name, untouched, sealed, &t)
	untouched, _, _ = strings.Cut(untouched, idMark)
	t.Untouched = hashes(untouched)
	return t, ok
}

// hasCurrentKey reports whether an authentic token is sealed with the first key.
func (f Form) hasCurrentKey(name, text string) bool {
	if len(f.Keys) == 1 {
		return true
	}
	f.Keys = f.Keys[:1]
	_, ok := f.read(name, text)
	return ok
}

func firstMark(marks form.Marks) string {
	for mark := range marks.All() {
		return string(mark)
	}
	return ""
}

// seal encrypts content, and binds it to a name and a text. Its MAC is the initialization vector, so equal content gives equal results.
func (f Form) seal(name, text string, content any) string {
	plain, _ := json.Marshal(content) // it has only numbers, strings and valid JSON
	plain = compress(plain)
	tag := mac(f.Keys[0], "seal", f.Name, name, text, string(plain))[:aes.BlockSize]
	return spelling.EncodeToString(append(tag, crypt(f.Keys[0], tag, plain)...))
}

// open is the reverse of seal. It reports whether the text is authentic.
func (f Form) open(name, text, sealed string, content any) bool {
	raw, err := spelling.DecodeString(sealed)
	if err != nil || len(raw) <= aes.BlockSize {
		return false
	}
	tag := raw[:aes.BlockSize]
	for _, key := range f.Keys {
		plain := crypt(key, tag, raw[aes.BlockSize:])
		if hmac.Equal(tag, mac(key, "seal", f.Name, name, text, string(plain))[:aes.BlockSize]) {
			return json.NewDecoder(decompress(plain)).Decode(content) == nil
		}
	}
	return false
}

// mac returns a keyed hash that differs for all lists of texts.
func mac(key []byte, parts ...string) []byte {
	h := hmac.New(sha256.New, key)
	for _, part := range parts {
		h.Write(append(binary.BigEndian.AppendUint64(nil, uint64(len(part))), part...))
	}
	return h.Sum(nil)
}

// crypt encrypts or decrypts a text.
func crypt(key, vector, text []byte) []byte {
	block, _ := aes.NewCipher(mac(key, "cipher")) // the length of the key is valid
	out := make([]byte, len(text))
	cipher.NewCTR(block, vector).XORKeyStream(out, text)
	return out
}

const (
	compressFrom   = 256 // bytes of JSON
	compressedMark = 0   // the first byte of compressed JSON
)

// compressors has writers of more than 1 MB each.
var compressors = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	return w
}}

func compress(document []byte) []byte {
	if len(document) < compressFrom {
		return document
	}
	out := bytes.NewBuffer([]byte{compressedMark})
	w := compressors.Get().(*flate.Writer)
	defer compressors.Put(w)
	w.Reset(out)
	_, _ = w.Write(document) // a bytes.Buffer accepts everything
	_ = w.Close()
	return out.Bytes()
}

func decompress(text []byte) io.Reader {
	if text[0] == compressedMark {
		return flate.NewReader(bytes.NewReader(text[1:]))
	}
	return bytes.NewReader(text)
}
