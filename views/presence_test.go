package views

import (
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
)

func TestLongListThatIsNotSharedIsLoggedOnce(t *testing.T) {
	for _, c := range []struct {
		people int
		shared bool
		lines  int
	}{{100, false, 0}, {101, false, 1}, {101, true, 0}} {
		var log strings.Builder
		ctx := viewserver.Views.WithPage(t.Context(), viewserver.Page{Logger: slog.New(slog.NewTextHandler(&log, nil))})
		list := &People{list: &Keyed[string]{&Component{name: "crowd"}}, shared: c.shared, show: func([]Person) templ.Component { return nil }}
		for range 2 {
			if err := list.content("ada", make([]Person, c.people)).Render(ctx, io.Discard); err != nil {
				t.Fatal(err)
			}
		}
		if got := log.String(); strings.Count(got, "\n") != c.lines || strings.Count(got, "Shared()") != c.lines {
			t.Errorf("%+v: the log has %q", c, got)
		}
	}
}
