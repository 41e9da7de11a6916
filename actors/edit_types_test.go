package actors_test

import (
	"encoding/json"
	"math/big"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

// postcode can be read from a form and shown in one, but its JSON is always {}.
type postcode struct{ text string }

func (p *postcode) UnmarshalText(text []byte) error {
	p.text = string(text)
	return nil
}

func (p postcode) String() string { return p.text }

func TestE2_TypeWithoutJSONHasConflicts(t *testing.T) {
	type parcel struct{ To postcode }
	for before, isConflict := range map[string]bool{"stored": false, "older": true} {
		record := parcel{postcode{"stored"}}
		err := actors.NewEdit(parcel{postcode{before}}, parcel{postcode{"mine"}}).Apply(&record)
		if (err != nil) != isConflict || (record.To.text == "stored") != isConflict {
			t.Errorf("an edit of %q gives %q and the error %v", before, record.To, err)
		}
	}
}

func TestE2_ZeroThatWasDecodedIsNoConflict(t *testing.T) {
	type account struct{ Balance big.Rat }
	var stored, shown account
	if err := json.Unmarshal([]byte(`{"Balance":"0"}`), &shown); err != nil {
		t.Fatal(err)
	}
	if err := actors.NewEdit(shown, account{*big.NewRat(5, 1)}).Apply(&stored); err != nil {
		t.Error(err)
	}
}
