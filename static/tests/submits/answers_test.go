package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests answers to a submit that do not come straight from an Action: redirects, downloads and failed copies of the page.

func TestS8_SubmitThatServeMuxRedirectsEndsWithTheAnswerOfItsHandler(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.NoteForm("x", "a", "/orders"))
		s.Open(p)
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			mux := http.NewServeMux()
			mux.Handle("GET /{$}", next)
			mux.HandleFunc("POST /orders/", func(w http.ResponseWriter, r *http.Request) {
				r.URL.Path = "/note/a"
				next.ServeHTTP(w, r)
			})
			mux.ServeHTTP(w, r)
		})
		const shown = `[location.pathname, x.value, x.form.querySelector("[role=alert]")?.textContent]`
		sendNote(p, "x", "A")
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, shown, "/,,")
		if got := s.TakePosts(); got != "/orders /orders/" {
			t.Errorf("the POSTs were %q", got)
		}
		sendNote(p, "x", "bad")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, shown, "/,bad,Not this note.")
		s.WantNotes("a", "A")
	})
}

func TestS14_S32_ValidationAndRenderingAgainFollowARedirectToTheHandler(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	s.Open(p)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == http.MethodPost && !r.URL.Query().Has("moved") {
			http.Redirect(w, r, r.URL.Path+"?moved", http.StatusTemporaryRedirect)
			return
		}
		next.ServeHTTP(w, r)
	})
	p.Type("#title", "t\t")
	p.WaitText("[data-ls-error=title]", "Enter <3> letters.")
	p.Click("#add")
	p.WaitFor(`document.activeElement.name === "lines.0.item"`)
}

func TestS19_FormShowsTheSavedValueIfACopyOfThePageFails(t *testing.T) {
	for name, fail := range map[string]func(http.ResponseWriter){
		"status 502": func(w http.ResponseWriter) { w.WriteHeader(http.StatusBadGateway) },
		"cut off":    func(w http.ResponseWriter) { w.Header().Set("Content-Length", "1000") },
	} {
		t.Run(name, func(t *testing.T) {
			s, p := editorSite(t, "/note/a", false), fixture.InChromium(t)
			s.Open(p)
			var hasFailed atomic.Bool
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if r.Header.Get("Lockstep-Background") != "" && hasFailed.CompareAndSwap(false, true) {
					fail(w)
					return
				}
				next.ServeHTTP(w, r)
			})
			fixture.Enter(p, "#text", "new\r")
			fixture.WantOutcomes(t, p, "accepted")
			fixture.WantJS(t, p, editorState, "new,")
			if !hasFailed.Load() {
				t.Error("the client has not asked for a copy of the page")
			}
			s.WantNotes("a", "old", "new")
		})
	}
}

func TestFormShowsARejectionWholeAndCutsAnErrorPageWithASign(t *testing.T) {
	long := strings.Repeat("x", 499) + strings.Repeat("😀", 1000)
	s, p := fixture.NewSite(t, fixture.NoteForm("x", "a", "/note/a")), fixture.InChromium(t)
	for _, c := range []struct{ contentType, content, want string }{
		{"application/json", `{"error":{"code":"bad","message":"` + long + `"}}`, long},
		{"text/html", `<p data-ls-outcome>` + long + `</p>`, long},
		{"text/plain", long, strings.Repeat("x", 499) + "😀…"},
		{"text/html", "<h1>" + long + "</h1>", strings.Repeat("x", 499) + "😀…"},
	} {
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if r.URL.Path != "/note/a" {
				next.ServeHTTP(w, r)
				return
			}
			w.Header().Set("Content-Type", c.contentType+"; charset=utf-8")
			w.WriteHeader(http.StatusUnprocessableEntity)
			_, _ = fmt.Fprint(w, c.content)
		})
		s.Open(p)
		sendNote(p, "x", "A")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, `x.form.querySelector("[role=alert]")?.textContent`, c.want)
	}
}

func TestS43_ButtonThatAnswersWithADownloadSavesTheFile(t *testing.T) {
	for _, c := range []struct{ contentType, content string }{
		{"text/csv", "a,b\n"},
		{"application/octet-stream", "\x00\xff\xfe\x80"},
		{"application/json", `{"next":"/thanks"}`},
	} {
		t.Run(c.contentType, func(t *testing.T) {
			s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"), func(ctx context.Context) templ.Component {
				return fixture.Parts(fixture.NoteFields("x")(ctx), `<button id="download" formaction="/export">Export</button>`)
			})))
			p := fixture.InChromium(t)
			folder := saveDownloads(t, p)
			s.Open(p)
			serveExport(s, c.contentType, c.content)
			p.Type("#x", "A")
			p.Click("#download")
			fixture.WantOutcomes(t, p, "accepted")
			wantDownload(t, folder, c.content)
			fixture.WantJS(t, p, `[location.pathname, x.value, x.form.ariaBusy, document.querySelectorAll("[role=alert]").length]`, "/,A,,0")
			p.Click("#x-go")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantNotes("a", "A")
			if got := s.TakePosts(); got != "/export /note/a" {
				t.Errorf("the POSTs were %q", got)
			}
			p.Quiet()
		})
	}
}

const exportName = "notes 1.dat"

// serveExport answers each request for /export with a download.
func serveExport(s *fixture.Site, contentType, content string) {
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path != "/export" {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", contentType)
		w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", exportName))
		_, _ = fmt.Fprint(w, content)
	})
}

// saveDownloads returns the folder in which a window saves its downloads.
func saveDownloads(t *testing.T, p *chromiumtest.Page) string {
	folder := t.TempDir()
	p.Do(chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		c := chromedp.FromContext(ctx)
		_, err := cdp.Call(ctx, c.Browser, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
			Behavior: browser.SetDownloadBehaviorBehaviorAllow, BrowserContextID: c.BrowserContextID, DownloadPath: folder,
		})
		return err
	}))
	return folder
}

// wantDownload waits until a folder has the file of serveExport.
func wantDownload(t *testing.T, folder, want string) {
	t.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		got, err := os.ReadFile(filepath.Join(folder, exportName))
		if string(got) == want {
			return
		}
		if time.Now().After(end) {
			saved, _ := os.ReadDir(folder) // only for the message
			t.Fatalf("the download has %q (%v), want %q; the folder has %v", got, err, want, saved)
		}
	}
}
