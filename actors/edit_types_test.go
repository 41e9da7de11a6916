package actors_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"slices"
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

// grade has no text for its zero value, as many generated enumerations.
type grade int

func (g grade) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "grade %d", int(g)), nil }

func (g *grade) UnmarshalText(text []byte) error {
	if string(text) != "grade 1" {
		return errors.New("no such grade")
	}
	*g = 1
	return nil
}

// A form leaves the fields zero that it does not show.
func TestE5_MessageCanHaveZeroValuesThatJSONCannotRead(t *testing.T) {
	type exam struct {
		Title string
		Grade grade
	}
	type pupil struct {
		Best  grade
		Exams []exam
	}
	document, err := json.Marshal(actors.NewEdit(pupil{Exams: []exam{{Title: "old"}}}, pupil{Exams: []exam{{Title: "new"}, {"added", 1}}}))
	var e actors.Edit[pupil]
	if err == nil {
		err = json.Unmarshal(document, &e)
	}
	if got := e.Value(); err != nil || !slices.Equal(got.Exams, []exam{{Title: "new"}, {"added", 1}}) {
		t.Errorf("the message has %v and the error %v", got, err)
	}
}
