package untyped

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Two builds with different fields in a state struct may run turns of one actor in any order. So a state's document
// gets the fields that the build which wrote it did not have (Upgrade), and keeps those that this build does not have
// (Unknown). Both are about top-level keys only. As in encoding/json, keys that differ only in case are the same key.

// freshBytes is the largest document of a fresh state.
const freshBytes = 5 << 20

// Upgrade returns the document of a stored state as this build reads it: migrated to StateVersion, with the value of
// the fresh state for each top-level key that it lacks. It returns stored itself if nothing changes, or if that is nil.
// State of a newer version is refused with *StateTooNew.
func (d *Definition) Upgrade(version int, stored json.RawMessage) (doc json.RawMessage, err error) {
	defer usererror.Catch(&err)
	if stored == nil {
		return nil, nil
	}
	if doc, err = d.migrate(version, stored); err != nil {
		return nil, err
	}
	keys := d.freshKeys()
	for key := range document.Keys(doc) {
		if len(keys) > 0 && bytes.Equal(key, keys[0]) {
			keys = keys[1:]
		}
	}
	if len(keys) == 0 { // the usual case: a build with the same fields wrote it
		return doc, nil
	}
	fresh, err := document.Encode("fresh state", d.fresh(), freshBytes)
	if err != nil {
		return nil, d.errorf("%w", err)
	}
	return document.AddMissing(doc, fresh), nil
}

// Unknown returns the members of a state's document that this build would lose, as a JSON object: those whose keys the
// state does not have after it was decoded and encoded again. It returns nil if there are none. Write them with the
// state by AddMissing.
func (d *Definition) Unknown(doc, encoded json.RawMessage) json.RawMessage {
	if d.ownFormat {
		return nil
	}
	return document.Lacking(encoded, doc)
}

// encodedKeys returns the top-level keys of a fresh state, or none if the state marshals itself.
func (d *Definition) encodedKeys() [][]byte {
	if d.ownFormat {
		return nil
	}
	fresh, err := document.Encode("fresh state", d.fresh(), freshBytes)
	if err != nil {
		return nil // Check returns it
	}
	return slices.Collect(document.Keys(fresh))
}

// checkFields returns an error for each field of a fresh state that could not be told apart from a missing one.
func (d *Definition) checkFields() error {
	if d.stateType.Kind() != reflect.Struct {
		return nil // Check returns that
	}
	var problems []error
	keys := d.freshKeys()
	for i, key := range keys {
		if slices.ContainsFunc(keys[:i], func(other []byte) bool { return bytes.EqualFold(other, key) }) {
			problems = append(problems, d.errorf("two state fields are stored as %q, in another case: rename one", key))
		}
	}
	for _, field := range reflect.VisibleFields(d.stateType) {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		name = cmp.Or(name, field.Name)
		omits := slices.ContainsFunc(strings.Split(options, ","), func(o string) bool { return o == "omitempty" || o == "omitzero" })
		if omits && d.storesAtTop(field) && slices.ContainsFunc(keys, func(key []byte) bool { return string(key) == name }) {
			problems = append(problems, d.errorf("state field %s has %s, but a fresh state has a value there, which would come back after the field was emptied: remove that option from its json tag, or start without a value", field.Name, options))
		}
	}
	return errors.Join(problems...)
}

// storesAtTop reports whether a visible field of the state becomes a top-level key. Those of an embedded struct whose tag
// has a name do not.
func (d *Definition) storesAtTop(field reflect.StructField) bool {
	for i := 1; i < len(field.Index); i++ {
		name, _, _ := strings.Cut(d.stateType.FieldByIndex(field.Index[:i]).Tag.Get("json"), ",")
		if name != "" {
			return false
		}
	}
	return true
}
