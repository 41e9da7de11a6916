package form

import (
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"
)

type line struct {
	Qty   int     `json:"qty" label:"Quantity"`
	Note  *string `json:"note"`
	Parts []*part `json:"parts"`
}

type part struct {
	Name  string `json:"name"`
	Parts []part `json:"parts"`
}

func TestS31_RowsDecodeInTheOrderOfTheirIndexes(t *testing.T) {
	const form = "lines.10.qty=3&lines.2.qty=1&lines.7.note=&lines.10.parts.5.name=b&lines.10.parts.4.parts.9.name=a&lines.11="
	in, r, err := decodeWith[order](form, Options{})
	want := []line{{Qty: 1}, {}, {Qty: 3, Parts: []*part{{Parts: []part{{Name: "a"}}}, {Name: "b"}}}, {}}
	if err != nil || !reflect.DeepEqual(in.Lines, want) {
		t.Errorf("%+v, %v", in.Lines, err)
	}
	for field, want := range map[string]string{
		"lines.1.qty": "lines.7.qty", "lines.2.parts.1.name": "lines.10.parts.5.name", "lines.0": "lines.2", "lines": "lines", "lines.9.qty": "lines.9.qty", "tags.0": "tags.0",
	} {
		if got := r.FormName(field); got != want {
			t.Errorf("FormName(%q) is %q, want %q", field, got, want)
		}
	}
	values, _ := url.ParseQuery(form + "&lines.03.qty=1&linesman.1=&lines.x=")
	if outer, inner := NamesOf(values).Rows("lines"), NamesOf(values).Rows("lines.10.parts"); !slices.Equal(outer, []int{2, 7, 10, 11}) || !slices.Equal(inner, []int{4, 5}) {
		t.Errorf("Rows are %v and %v", outer, inner)
	}
	if all, err := decodeForm[[]line]("value.4.qty=1"); len(all) != 1 || err != nil {
		t.Errorf("an input that is a list: %v, %v", all, err)
	}
}

func TestS31_ProblemsAreAtTheFieldsOfEachRow(t *testing.T) {
	in, r, _ := decodeWith[order]("lines.10.qty=&lines.9.qty=x&lines.11.qty=5&lines.12.size=1", Options{})
	wantProblems(t, r,
		"lines.9.qty: “Quantity” must be a whole number, such as 12.",
		"lines.10.qty: Please enter a value for “Quantity”.",
		"lines.12.size: “lines.12.size” is not a field of this form.")
	if !reflect.DeepEqual(in.Lines, []line{{}, {}, {Qty: 5}}) {
		t.Errorf("the rows are %+v", in.Lines)
	}
	s := Of(reflect.TypeFor[order]())
	for name, want := range map[string]string{"lines": "Lines", "lines.3": "Lines", "lines.3.parts.0.name": "Name", "ship": "Ship", "lines.qty": ""} {
		if got := s.Label(name); got != want {
			t.Errorf("the label of %s is %q, want %q", name, got, want)
		}
	}
	for name, want := range map[string]bool{"lines.3.qty": true, "tags": true, "lines": false, "lines.3": false, "ship": false} {
		if _, got := s.Field(name); got != want {
			t.Errorf("%s is a field: %v", name, got)
		}
	}
}

func TestS31_HugeIndexAllocatesNothing(t *testing.T) {
	n := allocated(func() {
		if in, err := decodeForm[order]("lines.2000000000.parts.2000000000.name=a"); len(in.Lines) != 1 || err != nil {
			t.Errorf("%d rows, %v", len(in.Lines), err)
		}
	})
	if n > 1<<20 {
		t.Errorf("%d bytes", n)
	}
}

func TestS31_RowsHaveLimits(t *testing.T) {
	for _, name := range []string{
		"lines", "lines.0", "lines.-1.qty", "lines.01.qty", "lines.1e3.qty", "lines..qty", "lines.0.", "lines.99999999999999999999.qty",
		"lines.0." + strings.Repeat("parts.0.", maxDepth) + "name",
	} {
		if in, err := decodeForm[order](name + "=1"); in.Lines != nil || !isA[refusal](err) {
			t.Errorf("%s: %+v, %v", name, in.Lines, err)
		}
	}
	var form strings.Builder
	for i := range MaxRows + 2 {
		fmt.Fprintf(&form, "lines.%d.qty=1&", i)
	}
	_, r, _ := decodeWith[order](form.String(), Options{})
	wantProblems(t, r, "lines: “Lines” can have at most 1000 rows.")
}
