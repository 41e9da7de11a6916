package files_test

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// gallery shows one picture under each title.
type gallery struct {
	store    files.Store
	pictures map[string]actors.File
}

func (g *gallery) add(_ http.ResponseWriter, r *http.Request, in Entry) error {
	if _, isTaken := g.pictures[in.Title]; isTaken {
		if err := files.Delete(r.Context(), g.store, in.Picture); err != nil {
			return err
		}
		return actors.RejectField("title", "taken", "This title is taken.")
	}
	g.pictures[in.Title] = in.Picture
	return nil
}

func openGallery(t *testing.T) (*app, *gallery) {
	a := openApp(t)
	g := &gallery{store: a.store, pictures: map[string]actors.File{}}
	answer := web.Answer{Stay: true, Editable: []string{"title", "picture", "papers", "note", "rows"}}
	a.Handler = a.live.Middleware(web.HandleCommand(a.live, Loose, g.add, answer))
	return a, g
}

func TestS25_FunctionThatDeletesBeforeARejectionLeavesNothing(t *testing.T) {
	a, g := openGallery(t)
	g.pictures["taken"] = actors.File{}
	a.send(request("/add", "Accept", asJSON, "title", "taken", "picture", picture), 422)
	a.has(0, 0)

	t.Log("the visitor does not have to upload the file again")
	handle := a.upload()
	a.send(request("/add", "Accept", asJSON, "title", "taken", "picture", handle), 422)
	a.send(request("/add", "Accept", asJSON, "title", "free", "picture", handle), 200)
	if a.has(0, 1); a.content(g.pictures["free"]) != png {
		t.Errorf("got %+v", g.pictures)
	}
}

func TestS25_FunctionThatRejectsARepeatDeletesOnlyItsOwnFile(t *testing.T) {
	a, g := openGallery(t)
	for _, status := range []int{200, 422} {
		a.send(request("/add", "Accept", asJSON, "_ls_key", "same", "title", "first", "picture", picture), status)
	}
	if a.has(0, 1); a.content(g.pictures["first"]) != png {
		t.Errorf("got %+v", g.pictures)
	}
}
