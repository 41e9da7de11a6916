package main

import (
	"encoding/json"
	"maps"
	"net/http"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web/files"
)

func TestE2_EditsOfDifferentFieldsOfACardMerge(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		ada.add("Tiles")
		withoutScript := ben.browser.Load(ben.URL()) // keeps showing the old values
		ada.Form(editForm).Fill("price", "12").Fill("column", "1").Attach("picture", picture(a.t, 1)).Press("Save")
		withoutScript.Form(editForm).Fill("title", "Blue tiles").Press("Save")
		ada.WaitText(`[data-column="1"] .card:has(img) .title`, "Blue tiles")
		ada.WaitText(".card p", "€12.00")
		synctest.Wait()
		a.wantStatus(ada.browser, ada.Find(".card img")[0].Attr("src"), "", http.StatusOK)
	})
}

func TestE2_EditsOfOneFieldOfACardAreAConflict(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		ada.add("Tiles")
		ben.Wait(editForm)
		form := ben.Form(editForm).Fill("title", "Blue tiles").Fill("column", "1")
		ada.Form(editForm).Fill("title", "Red tiles").Fill("column", "2").Press("Save")
		if answer := form.Press("Save"); answer.Status != http.StatusUnprocessableEntity {
			a.t.Errorf("status %d, want 422", answer.Status)
		}
		if got, want := form.Conflicts(), map[string]string{"title": "Red tiles", "column": "Done"}; !maps.Equal(got, want) {
			a.t.Errorf("conflicts %q, want %q", got, want)
		}
		form.KeepMine("title").UseSaved("column").Press("Save")
		ada.WaitText(`[data-column="2"] .title`, "Blue tiles")
	})
}

func TestRouteForAllFieldsOfACardStillChangesIt(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		a.wantStatus(ben.browser, ben.URL()+"/save", `{"id": "`+ada.add("Tiles")+`", "title": "Blue tiles"}`, http.StatusOK)
		ada.WaitText(".card .title", "Blue tiles")
	})
}

// An earlier build has stored changes of cards as messages with the name "save" and all fields.
func TestWaitingMessageOfAnEarlierBuildChangesItsCard(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := runtimeConfig(files.Dir(t.TempDir()))
		config.Types, config.Policy = policy.Types, actors.InsecureAllowAll()
		rt, board := runtimetest.OpenConfig(t, config), Boards.Ref("kitchen")
		tell := func(name, input string) {
			call := actors.Call{Type: "board", ID: "kitchen", Operation: name, Arguments: json.RawMessage(input)}
			if _, err := rt.TellCall(t.Context(), call); err != nil {
				t.Fatal(err)
			}
			rt.Drain(t)
		}
		tell("create", `{"name": "Kitchen"}`)
		tell("save", `{"id": "", "title": "Tiles", "column": 0, "editor": "ada"}`)
		id := runtimetest.Snapshot(t, rt, board).Cards()[0].ID
		tell("save", `{"id": "`+id+`", "title": "Blue tiles", "due": null, "price": 12, "labels": null, "column": 1, "editor": "ben"}`)
		if cards := runtimetest.Snapshot(t, rt, board).Cards(); len(cards) != 1 || cards[0].Title != "Blue tiles" || cards[0].Column != 1 {
			t.Errorf("the board has the cards %+v, want Blue tiles in column 1", cards)
		}
		rt.NoDeadLetters(t)
	})
}
