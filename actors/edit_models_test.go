package actors_test

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

// employee has more than two million nested fields.
type employee struct {
	Name                            string
	Manager, Mentor, Deputy, Friend *employee
	Reports                         []employee
}

// storedAndRead returns an edit as an actor gets it, and fails if its message is large.
func storedAndRead(t *testing.T, e actors.Edit[employee]) (read actors.Edit[employee]) {
	t.Helper()
	document, err := json.Marshal(e)
	if err != nil || len(document) > 4000 {
		t.Fatalf("the edit has %d bytes: %v", len(document), err)
	}
	if err := json.Unmarshal(document, &read); err != nil {
		t.Fatal(err)
	}
	return read
}

func TestS36_EditOfModelsThatPointToEachOtherFollowsItsValues(t *testing.T) {
	before := employee{Name: "Ada", Manager: &employee{Name: "Bo", Mentor: &employee{Name: "Cy"}}, Reports: []employee{{Name: "Di"}}}
	set := func(pairs ...any) (e actors.Edit[employee]) {
		for i := 0; i < len(pairs); i += 2 {
			if err := e.Set(pairs[i].(string), pairs[i+1]); err != nil {
				t.Fatal(err)
			}
		}
		return e
	}
	with := func(manager *employee) employee {
		return employee{Name: "Ada", Manager: manager, Reports: before.Reports}
	}
	promoted := employee{Name: "Ada", Friend: &employee{Name: "Ed"}, Reports: []employee{{Name: "Di", Deputy: &employee{Name: "Flo"}}}}
	for name, tc := range map[string]struct {
		edit actors.Edit[employee]
		want employee
	}{
		"NewEdit":                {actors.NewEdit(before, promoted), promoted},
		"nil":                    {set("Manager", nil), with(nil)},
		"a struct":               {set("Manager", employee{Name: "Ed"}), with(&employee{Name: "Ed"})},
		"nil, and then a field":  {set("Manager", nil, "Manager.Name", "Ed"), with(&employee{Name: "Ed"})},
		"a field, and then nil":  {set("Manager.Mentor.Name", "Ed", "Manager", nil), with(nil)},
		"nil, and then a struct": {set("Manager", nil, "Manager", employee{Name: "Ed"}), with(&employee{Name: "Ed"})},
	} {
		e, record := storedAndRead(t, tc.edit), before
		if err := e.Apply(&record); err != nil || !reflect.DeepEqual(record, tc.want) {
			t.Errorf("%s: the record is %+v: %v", name, record, err)
		}
		if !e.Changed("Manager") || !e.Changed("Manager.Mentor.Name") || e.Changed("Mentor") {
			t.Errorf("%s: Changed is wrong", name)
		}
	}

	record := with(&employee{Name: "Bo", Mentor: &employee{Name: "Other"}})
	if err := storedAndRead(t, actors.NewEdit(before, promoted)).Apply(&record); err == nil {
		t.Error("a change behind two pointers is no conflict")
	}
}

// A workflow compares the arguments of its steps with the stored ones.
func TestU2_EditWithNilStructsHasTheBytesOfTheReleaseBefore(t *testing.T) {
	type point struct{ X int }
	type place struct {
		City string
		At   *point
	}
	type person struct{ Home, Work *place }
	e := actors.NewEdit(person{}, person{})
	if err := e.Set("Work", nil); err != nil {
		t.Fatal(err)
	}
	const want = `{"values":{"Home.At.X":null,"Home.City":null,"Work.At.X":null,"Work.City":null},` +
		`"changes":{"Work.At.X":{"nil":"Work"},"Work.City":{"nil":"Work"}}}`
	if got, err := json.Marshal(e); err != nil || string(got) != want {
		t.Errorf("%s: %v", got, err)
	}
}

func TestS36_RowsWithNestedStructsNeedFewAllocations(t *testing.T) {
	type address struct {
		Street, City, Zip, Country string
		At                         struct{ Lat, Lng float64 }
	}
	type line struct {
		ID    int
		Title string
		Price struct{ Cents, Tax int }
		Ship  address
		Bill  *address
	}
	type order struct{ Lines []line }
	var before, after order
	for i := range 100 {
		one := line{ID: i + 1, Title: "a", Bill: &address{City: "b"}}
		before.Lines, after.Lines = append(before.Lines, one), append(after.Lines, one)
	}
	after.Lines[3].Title = "c"
	allocations := testing.AllocsPerRun(1, func() {
		record := before
		if err := actors.NewEdit(before, after).Apply(&record); err != nil {
			t.Fatal(err)
		}
	})
	if allocations > 20000 {
		t.Errorf("100 rows take %.0f allocations", allocations)
	}
}
