package files_test

import (
	"context"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

type Profile struct{ Photo actors.File }

func (p *Profile) SetPhoto(_ *actors.Turn[Profile], in NewPhoto) error {
	p.Photo = in.Photo
	return nil
}

type NewPhoto struct {
	Photo actors.File `json:"photo" max:"5MB" accept:"image/*"`
}

func (in NewPhoto) Validate(p *actors.Problems) {
	p.Check("photo", in.Photo.Key != "", "missing", "Please choose a photo.")
}

var (
	Profiles = actors.Define("profile", func() Profile { return Profile{} })
	SetPhoto = actors.Command(Profiles, "set_photo", (*Profile).SetPhoto)
)

// A form uploads a photo, the actor keeps its description, and a second route serves it.
func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	db, err := sqlite.Open(ctx, dir+"/app.db")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	quiet := slog.New(slog.DiscardHandler)
	policy := actors.Rules(Profiles.Public(), SetPhoto.Public())
	rt, err := runtime.Open(ctx, db, runtime.Config{Policy: policy, Logger: quiet})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	store := files.Dir(dir + "/uploads")
	live, err := web.New(rt, web.Config{Files: store, Build: "example", Logger: quiet})
	if err != nil {
		log.Fatal(err)
	}
	mine := Profiles.Ref("ann")
	mux := http.NewServeMux()
	mux.Handle("POST /photo", web.Action(live, SetPhoto, web.To(mine), web.Answer{Stay: true, Editable: []string{"photo"}}))
	mux.Handle("GET /photo", live.File(func(r *http.Request) (actors.File, error) {
		profile, err := mine.Snapshot(r.Context(), rt) // asks the rule of Profiles
		return profile.Photo, err
	}))

	mux.ServeHTTP(httptest.NewRecorder(), request("/photo", "photo", file{"me.png", png}))
	w := httptest.NewRecorder()
	mux.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/photo", nil))
	fmt.Println(w.Header().Get("Content-Type"), w.Header().Get("Content-Disposition"))

	// The application can read and delete the file.
	profile, _ := mine.Snapshot(ctx, rt)
	content, err := files.Open(ctx, store, profile.Photo)
	if err != nil {
		log.Fatal(err)
	}
	size, _ := io.Copy(io.Discard, content)
	_ = content.Close()
	fmt.Println(size, files.Delete(ctx, store, profile.Photo))
	// Output:
	// image/png inline; filename=me.png
	// 18 <nil>
}
