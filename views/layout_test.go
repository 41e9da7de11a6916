package views_test

import (
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

func TestLayoutWorksOnAPageWithoutTheMiddleware(t *testing.T) {
	layout := templ.Join(templ.Raw("<head>"), views.Script(), templ.Raw("</head><body>"), views.Flash(), templ.Raw("About us</body>"))
	var page strings.Builder
	if err := layout.Render(t.Context(), &page); err != nil {
		t.Fatal(err)
	}
	if want := "<head></head><body>About us</body>"; page.String() != want {
		t.Errorf("the page is %q, want %q", page.String(), want)
	}
}
