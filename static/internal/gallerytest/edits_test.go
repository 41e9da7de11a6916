package gallerytest

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/gallerytest/testdata/gallery"
)

func TestE6_UntouchedWidgetsFollowTheServerInAFormWithTheUsersRows(t *testing.T) {
	inEachBrowser(t, []gallery.Layout{gallery.Edits}, func(s scene) {
		s.Click("#a .parts button")
		s.WaitFor(`document.querySelector("#a .parts input")`)
		s.Type("#a .parts input", "Lid")

		// The push changes the values. Only the answer to the request that it causes shows the visitors.
		s.store(changedA, rowB)
		s.expectRows("after the other user's save", changedA, rowB)
		s.save(changedA.Product)
		if got := s.stored()[0].Parts; len(got) != 1 || got[0].Name != "Lid" {
			s.t.Errorf("stored parts: %v, want Lid", got)
		}
	})
}

func TestK3_TagThatTheUserHasCreatedIsSavedOnce(t *testing.T) {
	inEachBrowser(t, []gallery.Layout{gallery.Edits}, func(s scene) {
		s.openList("#a .tags")
		s.Keys("rare")
		create := s.listOf("#a .tags") + " .create"
		s.WaitText(create+" strong", "rare")
		s.Click(create)
		s.Click("h1")
		a := rowA
		a.Tags = []string{"gift", "rare"}
		for range 2 {
			s.save(a.Product)
			s.expectRows("after the acceptance", a, rowB)
		}
		a.Tags = []string{"new", "rare"}
		s.store(a, rowB)
		s.expectRows("after the other user's save", a, rowB)
	})
}

func TestE2_ConflictsOfWidgetsHaveNamesAndShowNoMarkup(t *testing.T) {
	inEachBrowser(t, []gallery.Layout{gallery.Edits}, func(s scene) {
		s.choose("#a .color", "green")
		s.write("#a", rowA.Notes, "!")
		s.pickDay("#a .due", 22)
		s.Click("#a .sizes [value=M]")
		s.typeNickname("#a", "3")
		s.Click("#a .parts button")
		s.WaitFor(`document.querySelector("#a .parts input")`)
		s.Type("#a .parts input", "Lid")
		theirs := changedA
		theirs.Notes = "<div><strong>White</strong> &amp; blue<br>glaze</div><ul><li>matt</li><li>thin</li></ul>"
		theirs.Parts = []gallery.Part{{Name: "Handle"}}
		s.store(theirs, rowB)
		s.WaitFor(`document.querySelectorAll("[data-ls-conflict]").length === 6`)
		s.expect("conflicts", `[...document.querySelectorAll("[data-ls-conflict]")].map(one => one.ariaLabel + "=" + one.querySelector("q").textContent).join()`,
			"size=L,Color=blue,Notes=White & blue glaze matt thin,Due=2030-05-13,nickname=Cuppy,Part=Handle")
	})
}
