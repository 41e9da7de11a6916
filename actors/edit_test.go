package actors_test

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

type contactAudit struct {
	Editor string `json:"editor" form:"server"`
}

type contactPlace struct {
	City   string `json:"city"`
	Street string `json:"street"`
	cached string
}

type contactPhone struct {
	ID     int            `json:"id"`
	Number string         `json:"number"`
	Hours  []contactPhone `json:"hours"`
	Secret string         `json:"-"`
}

type contact struct {
	contactAudit
	Name   string            `json:"name"`
	Age    *uint8            `json:"age"`
	Seen   time.Time         `json:"seen"`
	Tags   []string          `json:"tags"`
	Extra  map[string]string `json:"extra"`
	Place  *contactPlace     `json:"place"`
	Phones []*contactPhone   `json:"phones"`
	Hash   string            `json:"-"`
	cached string
}

func (c *contact) Validate(p *actors.Problems) {
	p.Check("name", c.Name != "", "missing", "Please enter a name.")
}

func newContact() contact {
	return contact{
		Name: "Ada", Seen: time.Date(2026, 3, 4, 9, 0, 0, 0, time.UTC), Place: &contactPlace{"Bonn", "Main", "place"}, Hash: "hash", cached: "cached",
		Phones: []*contactPhone{{ID: 1, Number: "1", Secret: "s", Hours: []contactPhone{{Number: "9", Secret: "t"}}}, {ID: 2, Number: "2"}},
	}
}

func contactWith(change func(*contact)) contact {
	c := newContact()
	change(&c)
	return c
}

// storedEdit returns an edit of newContact after it was stored as JSON.
func storedEdit(t *testing.T, change func(*contact)) (e actors.Edit[contact]) {
	t.Helper()
	document, err := json.Marshal(actors.NewEdit(newContact(), contactWith(change)))
	if err = errors.Join(err, json.Unmarshal(document, &e)); err != nil {
		t.Fatal(err)
	}
	return e
}

func TestE1_ApplySetsOnlyWhatWasChanged(t *testing.T) {
	mine := func(c *contact) {
		c.Place.City, c.Editor, c.Age, c.Extra = "Kiel", "bob", new(uint8(0)), map[string]string{"a": "b"}
		c.Phones[0].Hours[0].Number = "10"
		c.Phones = []*contactPhone{{Number: "3"}, c.Phones[0]}
		c.Tags, c.Seen = []string{}, c.Seen.In(time.FixedZone("", 3600))
	}
	others := func(c *contact) { c.Name, c.Place.Street, c.Tags, c.Seen = "Bea", "Side", []string{"t"}, time.Time{} }
	record := contactWith(others)
	if err := storedEdit(t, mine).Apply(&record); err != nil {
		t.Fatal(err)
	}
	if want := contactWith(func(c *contact) { mine(c); others(c) }); !reflect.DeepEqual(record, want) {
		t.Errorf("got %+v, want %+v", record, want)
	}
}

func TestE2_FailedApplyChangesNothing(t *testing.T) {
	others := func(c *contact) { c.Tags, c.Age = []string{"secret"}, new(uint8(1)) }
	for want, mine := range map[string]func(*contact){
		"age conflict, tags conflict": func(c *contact) { c.Tags, c.Age = []string{"mine"}, new(uint8(2)) },
		"name missing":                func(c *contact) { c.Name = "" },
	} {
		record := contactWith(others)
		shared := record
		err := storedEdit(t, func(c *contact) { c.Place.City, c.Phones[0].Hours[0].Number = "Kiel", "10"; mine(c) }).Apply(&record)
		rejected, ok := errors.AsType[*actors.Rejected](err)
		if !ok {
			t.Fatalf("the error is %v", err)
		}
		var got []string
		for _, p := range rejected.Problems() {
			got = append(got, p.Field+" "+p.Code)
		}
		if strings.Join(got, ", ") != want || strings.Contains(rejected.Error()+string(rejected.Details), "secret") {
			t.Errorf("got %q with %s, want %s", got, rejected.Details, want)
		}
		if !reflect.DeepEqual(record, contactWith(others)) || !reflect.DeepEqual(shared, record) {
			t.Errorf("%s: the record has become %+v", want, record)
		}
	}
}

func TestE4_SetIsAlwaysAppliedAndLeavesCopiesAlone(t *testing.T) {
	original := actors.NewEdit(contact{}, contact{Name: "Cy"})
	e := original
	err := errors.Join(e.Set("name", "Bea"), e.Set("editor", "bob"), e.Set("age", 3), e.Set("phones", nil), e.Set("Hash", "new"),
		e.Set("place", contactPlace{City: "Kiel"}))
	record := newContact()
	if err = errors.Join(err, e.Apply(&record)); err != nil {
		t.Fatal(err)
	}
	want := contactWith(func(c *contact) {
		c.Name, c.Editor, c.Age, c.Phones, c.Hash, c.Place.City, c.Place.Street = "Bea", "bob", new(uint8(3)), nil, "new", "Kiel", ""
	})
	if !reflect.DeepEqual(record, want) {
		t.Errorf("got %+v, want %+v", record, want)
	}
	if original.Changed("editor") || original.Value().Name != "Cy" || !e.Changed("place") {
		t.Error("Set has changed a copy of the edit, or not the edit")
	}
	if mistakes := []error{e.Set("nam", ""), e.Set("name", 1), e.Set("age", 300), e.Set("age", -1), e.Set("age", 1.5)}; slices.Contains(mistakes, nil) {
		t.Errorf("Set has returned %v", mistakes)
	}
}

// Messages that wait in a mailbox were written by earlier builds.
func TestE5_StoredEditStaysValid(t *testing.T) {
	const stored = `{"values":{"age":null,"editor":"","extra":null,"name":"Bea","phones":[{"id":1,"number":"1","hours":[{"id":0,"number":"9","hours":null}]},{"id":2,"number":"4","hours":null}],
		"place.city":"Bonn","place.street":"Main","seen":"2026-03-04T10:00:00Z","tags":null},
		"changes":{"name":{"base":{"sum":"2c453ajk7plux"}},"phones":{"base":{"sum":"2zp2g7mnzfp1q"},
		"list":{"rows":[{"item":{"sum":"2j60cs5elhq54","at":0}},{"item":{"sum":"3t77r2jkku9wd","at":1},"changed":{"number":null}}],
		"result":"1i2cltcegcvx6"}},"seen":{"base":{"sum":"28rpxiaaml9o7"}}}}`
	mine := func(c *contact) { c.Name, c.Seen, c.Phones[1].Number = "Bea", c.Seen.Add(time.Hour), "4" }
	var e actors.Edit[contact]
	record := newContact()
	if err := errors.Join(json.Unmarshal([]byte(stored), &e), e.Apply(&record)); err != nil || !reflect.DeepEqual(record, contactWith(mine)) {
		t.Errorf("got %+v, %v", record, err)
	}
}

func TestMergeFindsConflictsButDoesNotValidate(t *testing.T) {
	move := actors.NewEdit(newContact(), contactWith(func(c *contact) { c.Place.City = "Köln" }))
	nameless := contactWith(func(c *contact) { c.Name = "" })
	if err := move.Merge(&nameless); err != nil || nameless.Place.City != "Köln" {
		t.Errorf("a record without a name gets the city %s, and the error %v", nameless.Place.City, err)
	}
	moved := contactWith(func(c *contact) { c.Place.City = "Ulm" })
	if err := move.Merge(&moved); err == nil || moved.Place.City != "Ulm" {
		t.Errorf("a record in conflict gets the city %s, and the error %v", moved.Place.City, err)
	}
}
