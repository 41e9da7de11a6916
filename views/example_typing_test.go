package views_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

type Stay struct {
	City   string `json:"city"`
	Nights int    `json:"nights"`
}

var BookStay = views.DefineForm[Stay]("book_stay")

// formOnNewPage returns the HTML of a form on a new page. In a server, package web calls WithPage.
func formOnNewPage(form, content templ.Component) (string, error) {
	var out strings.Builder
	err := form.Render(templ.WithChildren(viewserver.Views.WithPage(context.Background(), viewserver.Page{}), content), &out)
	return out.String(), err
}

// The price follows what the user types. The form's handler needs a web.Answer with Again.
func ExampleFormRendersWhileTyping() {
	initial := Stay{Nights: 2}
	price := templ.ComponentFunc(func(ctx context.Context, _ io.Writer) error { // usually a part of the form's template
		if stay, ok := views.Entered(ctx, "", initial); ok {
			fmt.Println("Price:", stay.Nights*80)
		}
		return nil
	})
	if _, err := formOnNewPage(BookStay.Form("/book", views.FormRendersWhileTyping()), price); err != nil {
		panic(err)
	}
	// Output: Price: 160
}

// A template tells a number that cannot be read from zero.
func ExampleEntered() {
	nights := templ.ComponentFunc(func(ctx context.Context, _ io.Writer) error {
		switch nights, ok := views.Entered(ctx, "nights", 0); {
		case !ok:
			fmt.Println("Enter a number.")
		case nights == 0:
			fmt.Println("A day trip.")
		}
		return nil
	})
	if _, err := formOnNewPage(BookStay.Form("/book"), nights); err != nil {
		panic(err)
	}
	// Output: A day trip.
}

// cities are usually rows of a table.
type cities []views.Choice

func (all cities) Search(_ context.Context, text string, limit int) (found []views.Choice, _ error) {
	for _, city := range all {
		if len(found) < limit && strings.Contains(strings.ToLower(city.Label), strings.ToLower(text)) {
			found = append(found, city)
		}
	}
	return found, nil
}

func (all cities) Label(_ context.Context, id string) (string, error) {
	for _, city := range all {
		if city.ID == id {
			return city.Label, nil
		}
	}
	return "", nil
}

// The page has only the chosen record. The others come while the user types.
func ExampleCombobox() {
	all := cities{{ID: "grz", Label: "Graz"}, {ID: "osl", Label: "Oslo"}}
	html, err := formOnNewPage(BookStay.Form("/book"), views.Combobox("city", "City", "osl", all))
	if err != nil {
		panic(err)
	}
	fmt.Println(regexp.MustCompile(`<option.*</option>`).FindString(html))
	// Output: <option value="">Nothing chosen</option><option value="osl" selected>Oslo</option>
}

// popularCities are cities that are offered before the user types.
type popularCities struct{ cities }

func (p popularCities) First(_ context.Context, limit int) ([]views.Choice, error) {
	return p.cities[:min(limit, len(p.cities))], nil
}

// The page has the first choices, so a click shows them without a request.
func ExampleFirstChoices() {
	all := popularCities{cities{{ID: "grz", Label: "Graz"}}}
	html, err := formOnNewPage(BookStay.Form("/book"), views.Combobox("city", "City", "", all))
	if err != nil {
		panic(err)
	}
	fmt.Println(regexp.MustCompile(`<option value="grz".*</option>`).FindString(html))
	// Output: <option value="grz">Graz</option>
}

// A browser shows "3 minutes ago" in place of the text.
func ExampleTime() {
	sent := time.Date(2026, 3, 4, 10, 5, 0, 0, time.FixedZone("CET", 3600))
	if err := views.Time(sent, views.TimeRelative()).Render(context.Background(), os.Stdout); err != nil {
		panic(err)
	}
	// Output: <lockstep-time data-ls-time="2026-03-04T09:05:00Z" data-ls-as="relative"><time datetime="2026-03-04T09:05:00Z">2026-03-04 10:05 UTC+01:00</time></lockstep-time>
}
