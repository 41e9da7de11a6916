package views_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

type remark struct {
	ID     string `json:"id"`
	Client string `json:"client"`
	Token  string `json:"token"`
	Lines  []struct {
		ID string `json:"id"`
	} `json:"lines"`
}

var (
	remarkForm     = views.DefineForm[remark]("remark")
	remarkEditForm = views.DefineForm[actors.Edit[remark]]("remark_edit")
	recordPattern  = regexp.MustCompile(`data-ls-record="([^"]*)"(?: data-ls-about="([^"]*)")?`)
)

// hiddenForm is a form with hidden inputs, each given as NAME=VALUE.
type hiddenForm struct {
	form   templ.Component
	inputs string
}

// recordsOf renders forms on one page, and returns the two attributes of each.
func recordsOf(t *testing.T, forms ...hiddenForm) (records, abouts []string) {
	t.Helper()
	var page strings.Builder
	ctx := viewserver.Views.WithPage(t.Context(), viewserver.Page{})
	for _, f := range forms {
		var inputs strings.Builder
		for input := range strings.FieldsSeq(f.inputs) {
			name, value, _ := strings.Cut(input, "=")
			inputs.WriteString(`<input type="hidden" name="` + name + `" value="` + value + `">`)
		}
		if err := f.form.Render(templ.WithChildren(ctx, templ.Raw(inputs.String())), &page); err != nil {
			t.Fatal(err)
		}
	}
	for _, match := range recordPattern.FindAllStringSubmatch(page.String(), -1) {
		records, abouts = append(records, match[1]), append(abouts, match[2])
	}
	if len(records) != len(forms) {
		t.Fatalf("%d forms have %d records: %s", len(forms), len(records), &page)
	}
	return records, abouts
}

func TestS46_RecordFollowsActionKeyAndHiddenID(t *testing.T) {
	first, _ := recordsOf(t, hiddenForm{remarkForm.Form("/a"), "id=1 client=x"})
	for name, c := range map[string]struct {
		other  hiddenForm
		isSame bool
	}{
		"another hidden field": {hiddenForm{remarkForm.Form("/a"), "id=1 client=y"}, true},
		"another id":           {hiddenForm{remarkForm.Form("/a"), "id=2 client=x"}, false},
		"another action":       {hiddenForm{remarkForm.Form("/b"), "id=1 client=x"}, false},
		"a key":                {hiddenForm{remarkForm.Form("/a", views.FormKey("k")), "id=1 client=x"}, false},
	} {
		if other, _ := recordsOf(t, c.other); (other[0] == first[0]) != c.isSame {
			t.Errorf("with %s, the records are %q and %q", name, first[0], other[0])
		}
	}
}

func TestS46_ZeroIDNamesNoRecord(t *testing.T) {
	blank, _ := recordsOf(t, hiddenForm{remarkForm.Form("/a"), "id="})
	for _, id := range []string{"0", "00000000-0000-0000-0000-000000000000"} {
		if zero, _ := recordsOf(t, hiddenForm{remarkForm.Form("/a"), "id=" + id}); zero[0] != blank[0] {
			t.Errorf("the id %s has the record %q, want %q", id, zero[0], blank[0])
		}
	}
}

func TestS46_PositionCountsOnlyAmongFormsWithTheSameID(t *testing.T) {
	row := func(inputs string) hiddenForm { return hiddenForm{remarkForm.Form("/a"), inputs} }
	before, _ := recordsOf(t, row("id=1"), row("id=2"), row(""), row(""))
	after, _ := recordsOf(t, row("id=2"))
	if before[1] != after[0] {
		t.Errorf("the second row has the record %q, and %q without the first", before[1], after[0])
	}
	if before[2] == before[3] {
		t.Errorf("two equal forms have the record %q", before[2])
	}
}

func TestS46_AboutHasTheHiddenInputsThatCanNameARecord(t *testing.T) {
	const inputs = "id=1 client=x token=t board=b gorilla.csrf.Token=c lines.0.id=7"
	_, abouts := recordsOf(t, hiddenForm{remarkForm.Form("/a"), inputs}, hiddenForm{remarkEditForm.Form("/a"), "id=1 client=x board=b"})
	if got, want := strings.Join(abouts, ";"), "board client id token;board id"; got != want {
		t.Errorf("an ordinary form and an edit form are about %q, want %q", got, want)
	}
}
