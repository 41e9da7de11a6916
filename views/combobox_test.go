package views_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

// echoChoices finds one record whose id and label are the text, and fails for the text "down".
type echoChoices struct{}

func (echoChoices) Search(_ context.Context, text string, _ int) ([]views.Choice, error) {
	if text == "down" {
		return nil, errors.New("no database")
	}
	return []views.Choice{{ID: text, Label: text}}, nil
}

func (echoChoices) Label(_ context.Context, id string) (string, error) { return id, nil }

// searchCities renders a combobox for a request with a text.
func searchCities(t *testing.T, text string) (string, error) {
	return searchIn(t, views.Combobox("city", "City", "", echoChoices{}), text)
}

func searchIn(t *testing.T, combobox templ.Component, text string) (string, error) {
	form := BookStay.Form("/book")
	first, err := formOnNewPage(form, combobox)
	if err != nil {
		t.Fatal(err)
	}
	id := regexp.MustCompile(`data-ls-form="([^"]+)"`).FindStringSubmatch(first)[1]
	outcome := &viewserver.Outcome{Form: id, Rerender: "input:", Values: map[string][]string{"city": {""}, "_ls_text:city": {text}}}
	var out strings.Builder
	err = form.Render(templ.WithChildren(viewserver.Views.WithPage(t.Context(), viewserver.Page{Outcome: outcome}), combobox), &out)
	return out.String(), err
}

func TestComboboxShowsTextsAsText(t *testing.T) {
	html, err := searchCities(t, `"><b>`)
	if err != nil || strings.Contains(html, "<b>") || !strings.Contains(html, `data-ls-found data-ls-match>&#34;&gt;&lt;b&gt;</option>`) {
		t.Errorf("got %s, %v", html, err)
	}
}

func TestComboboxSearchesForATextOfLimitedLength(t *testing.T) {
	if html, err := searchCities(t, " "+strings.Repeat("ä", 300)); err != nil || !strings.Contains(html, ">"+strings.Repeat("ä", 200)+"</option>") {
		t.Errorf("a long text: got %s, %v", html, err)
	}
	if html, err := searchCities(t, " "); err != nil || strings.Contains(html, "Results") {
		t.Errorf("a blank text: got %s, %v", html, err)
	}
}

// fixedChoices finds the same labels for each text. Their ids are their indexes.
type fixedChoices []string

func (labels fixedChoices) Search(context.Context, string, int) (found []views.Choice, _ error) {
	for i, label := range labels {
		found = append(found, views.Choice{ID: fmt.Sprint(i), Label: label})
	}
	return found, nil
}

func (fixedChoices) Label(context.Context, string) (string, error) { return "", nil }

func TestComboboxMarksOnlyAResultThatTheTextNamesAlone(t *testing.T) {
	others := slices.Repeat([]string{"Iced green tea"}, 19)
	for _, test := range []struct {
		name   string
		labels []string
		want   string
	}{
		{"other case and spaces", []string{"Green tea pot", "GREEN  Tea"}, "1"},
		{"a part of the only label", []string{"Green tea pot"}, ""},
		{"two equal labels", []string{"Green tea", "green tea"}, ""},
		{"the first of many", slices.Concat([]string{"Green tea", "Green tea pot"}, others), "0"},
		{"a later one of many", slices.Concat([]string{"Green tea pot", "Green tea"}, others), ""},
		{"an equal label that is not shown", slices.Concat([]string{"Green tea"}, others, []string{"Green tea"}), ""},
	} {
		html, err := searchIn(t, views.Combobox("city", "City", "", fixedChoices(test.labels)), " green tea ")
		var got strings.Builder
		for _, option := range regexp.MustCompile(`value="(\d+)"[^>]* data-ls-match`).FindAllStringSubmatch(html, -1) {
			got.WriteString(option[1])
		}
		if err != nil || got.String() != test.want {
			t.Errorf("%s: the match is %q, want %q; %v", test.name, got.String(), test.want, err)
		}
	}
}

func TestRequiredComboboxIsRequiredWithAndWithoutJavaScript(t *testing.T) {
	required := regexp.MustCompile(`<(input[^>]* role="combobox"|select)[^>]* aria-required="true"`)
	for want, combobox := range map[int]templ.Component{
		0: views.Combobox("city", "City", "", echoChoices{}),
		2: views.RequiredCombobox("city", "City", "", echoChoices{}),
	} {
		if html, err := searchIn(t, combobox, ""); err != nil || len(required.FindAllString(html, -1)) != want {
			t.Errorf("want %d required controls, got %s, %v", want, html, err)
		}
	}
}

func TestComboboxFailsIfItsSearchDoes(t *testing.T) {
	if _, err := searchCities(t, "down"); fmt.Sprint(err) != `combobox "city": search: no database` {
		t.Errorf("got %v", err)
	}
}

func TestEnteredNamesAMistakeOnTheFirstRender(t *testing.T) {
	for name, want := range map[string]string{"night": `has no field "night"`, "city": `must have the type string, and has int`} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("%s: the panic is %s", name, got)
				}
			}()
			_, _ = formOnNewPage(BookStay.Form("/book"), templ.ComponentFunc(func(ctx context.Context, _ io.Writer) error {
				views.Entered(ctx, name, 0)
				return nil
			}))
		}()
	}
}

func TestZeroTimeShowsNothing(t *testing.T) {
	var out strings.Builder
	if err := views.Time(time.Time{}).Render(t.Context(), &out); err != nil || out.Len() > 0 {
		t.Errorf("got %q, %v", &out, err)
	}
}
