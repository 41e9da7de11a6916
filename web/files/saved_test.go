package files_test

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"unicode/utf16"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// Delivery has a field for some extensions, and fields for their families.
type Delivery struct {
	ByExtension []actors.File `json:"extension" count:"50" accept:".json,.svg,.vcf,.ics,.md,.xml,.csv,.docx,.xlsm,.eml,.log,.gpx,.yaml,.html,.gif"`
	ByFamily    []actors.File `json:"family" count:"50" accept:"text/*,application/*,message/*,image/*,image/svg+xml,text/html"`
	Markdown    actors.File   `json:"markdown" accept:"text/markdown"`
}

var Deliver = views.DefineForm[Delivery]("deliver")

// saved is a file as a program saves it, with the type that it must get.
type saved struct{ name, content, typ string }

// script asks the server for an address, which shows that it has run.
const script = `<script>fetch("/ran")</script>`

func savedFiles(t *testing.T) []saved {
	const (
		mark    = "\uFEFF"
		comment = "<!-- Saved with an editor -->\r\n"
		drawing = `<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7">` + script + `</svg>`
	)
	inUTF16, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(mark+`{"name": "Müller"}`)))
	return []saved{
		{"mark.json", mark + `{"name": "Müller"}`, "application/json"},
		{"wide.json", string(inUTF16), "application/json"},
		{"mark.svg", mark + drawing, "image/svg+xml"},
		{"comment.svg", comment + drawing, "image/svg+xml"},
		{"mark.vcf", mark + "BEGIN:VCARD\r\nFN:Ann\r\nEND:VCARD\r\n", "text/vcard"},
		{"mark.ics", mark + "BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n", "text/calendar"},
		{"comment.md", comment + "# Title\n" + script, "text/plain"},
		{"paragraph.md", "<p>Hello</p>" + script, "text/plain"},
		{"comment.xml", comment + `<order><note xmlns="http://www.w3.org/1999/xhtml">` + script + `</note></order>`, "text/xml"},
		{"tabs.csv", "name\tcity\r\nAnn\tBonn\r\n", "text/csv"},
		{"countries.csv", "MZ,Mozambique\r\nNA,Namibia\r\n", "text/csv"},
		{"semicolons.csv", "name;price\r\nM\xfcller;1,5\r\n", "text/csv"},
		{"thumbnail.docx", archiveOf(t, "docProps/thumbnail.jpeg", "word/document.xml"),
			"application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
		{"macros.xlsm", archiveOf(t, "xl/workbook.xml"), "application/vnd.ms-excel.sheet.macroenabled.12"},
		{"mail.eml", "From: ann@example.com\r\nContent-Type: text/html\r\n\r\n<html>" + script, "message/rfc822"},
		{"server.log", "\x1b[32mok\x1b[0m started\n", "text/plain"},
		{"walk.gpx", `<?xml version="1.0"?><gpx xmlns="http://www.topografix.com/GPX/1/1"/>`, "application/gpx+xml"},
		{"settings.yaml", "---\nname: Ann\n", "application/yaml"},
		{"page.html", "<!DOCTYPE html>" + script, "text/html"},
		{"page.gif", "GIF89a\x01\x00\x01\x00\x00<html>" + script, "image/gif"},
	}
}

// archiveOf returns a ZIP file whose entries are each longer than the bytes from which a type is detected.
func archiveOf(t *testing.T, names ...string) string {
	var archive strings.Builder
	w := zip.NewWriter(&archive)
	for _, name := range names {
		entry, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = entry.Write(make([]byte, 5000))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return archive.String()
}

func deliveryPage(*http.Request) (templ.Component, error) {
	inputs := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		for _, name := range []string{"extension", "family", "markdown"} {
			_, _ = io.WriteString(w, `<input type="file" multiple`)
			if err := templruntime.RenderAttributes(ctx, w, io.Discard, "input", views.Field(ctx, name, nil)); err != nil {
				return err
			}
			_, _ = io.WriteString(w, `>`)
		}
		return nil
	})
	return templ.Join(templ.Raw(`<!DOCTYPE html><title>Delivery</title><link rel="icon" href="data:,">`), views.Script(),
		within(Deliver.Form("/deliver"), inputs, templ.Raw(`<button id="send">Send</button>`))), nil
}

// depot is an application that takes a Delivery, and serves its files under /files/NAME.
type depot struct {
	url        string
	store      files.Store
	delivered  chan Delivery
	byName     sync.Map
	probes     atomic.Int32
	served     atomic.Int32
	scriptRuns atomic.Int32
}

func openDepot(t *testing.T) *depot {
	d := &depot{store: files.Dir(t.TempDir()), delivered: make(chan Delivery, 1)}
	live, err := web.New(runtimetest.Open(t).Runtime, web.Config{Build: "test", Logger: slog.New(slog.DiscardHandler), Files: d.store})
	if err != nil {
		t.Fatal(err)
	}
	deliver := web.Handle(live, Deliver, func(_ http.ResponseWriter, _ *http.Request, in Delivery) (int, error) {
		for _, f := range in.ByExtension {
			d.byName.Store(f.Name, f)
		}
		d.delivered <- in
		return 0, nil
	}, web.Answer{Next: "/done", Again: deliveryPage})
	routes := chi.NewRouter()
	routes.Use(live.Middleware)
	live.Mount(routes)
	routes.Get("/", live.Page(deliveryPage))
	routes.Get("/done", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `<!DOCTYPE html><h1>Done</h1>`) })
	routes.Get("/ran", func(http.ResponseWriter, *http.Request) { d.scriptRuns.Add(1) })
	routes.Get("/served", func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, d.served.Load()) })
	routes.Get("/control", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `<script>parent.controlRan = true</script>`)
	})
	routes.Post("/deliver", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Lockstep-Upload") == "probe" {
			d.probes.Add(1)
		}
		deliver(w, r)
	})
	routes.Get("/files/{name}", live.File(func(r *http.Request) (actors.File, error) {
		d.served.Add(1)
		f, _ := d.byName.Load(chi.URLParam(r, "name"))
		return f.(actors.File), nil
	}))
	server := httptest.NewServer(routes)
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	d.url = server.URL
	return d
}

// deliver sends files in the fields for extensions and for families, and checks what the application gets.
func (d *depot) deliver(t *testing.T, p window, all []saved, submit string) {
	t.Helper()
	var choice strings.Builder
	for _, f := range all {
		fmt.Fprintf(&choice, "choice.items.add(new File([Uint8Array.from(atob(%q), c => c.charCodeAt())], %q));",
			base64.StdEncoding.EncodeToString([]byte(f.content)), f.name)
	}
	p.Goto(d.url)
	p.WaitFor(`window.Lockstep && document.forms[0].markdown.accept === "text/markdown,.md,.markdown"`)
	p.Eval(`{
		const form = document.forms[0], choice = new DataTransfer();`+choice.String()+`
		form.extension.files = form.family.files = choice.files
		setTimeout(() => form.`+submit+`())
	}`, nil)
	p.WaitText("h1", "Done")

	in := <-d.delivered
	for _, got := range [][]actors.File{in.ByExtension, in.ByFamily} {
		if len(got) != len(all) {
			t.Fatalf("%d of %d files have arrived", len(got), len(all))
		}
		for i, want := range all {
			digest := sha256.Sum256([]byte(want.content))
			if f := got[i]; f.Name != want.name || f.Type != want.typ || f.Digest != hex.EncodeToString(digest[:]) {
				t.Errorf("%s has arrived as %+v, want the type %s", want.name, f, want.typ)
			}
		}
	}
}

func TestS42_SavedFilesArriveAndNeverRun(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	d, all := openDepot(t), savedFiles(t)
	t.Log("the method submit sends a form as a browser without JavaScript does")
	d.deliver(t, p, all, "submit")
	if d.probes.Load() != 0 {
		t.Error("the library's script has sent the form")
	}
	d.deliver(t, p, all, "requestSubmit")
	if d.probes.Load() == 0 {
		t.Error("the library's script has not sent the form")
	}

	t.Log("the files with a script are opened as pages and pictures")
	opened := 0
	for _, f := range all {
		if strings.Contains(f.content, script) {
			opened++
			p.Eval(fmt.Sprintf(`document.body.append(Object.assign(document.createElement("iframe"), {src: "/files/%s"}))`, f.name), nil)
		}
	}
	p.WaitFor(fmt.Sprintf(`fetch("/served").then(r => r.text()).then(n => n >= %d)`, opened))
	p.Eval(`document.body.append(Object.assign(document.createElement("iframe"), {src: "/control"}),
			Object.assign(new Image(), {src: "/files/comment.svg", id: "drawing"}))`, nil)
	p.WaitFor(`window.controlRan && drawing.naturalWidth === 7`)
	if n := d.scriptRuns.Load(); n > 0 {
		t.Errorf("%d scripts have run", n)
	}
}
