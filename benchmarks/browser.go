package main

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/go-chi/chi/v5"
)

//go:embed apply
var pages embed.FS

// measureMorphs runs the pages in Chromium and prints what they found. If baseline is not empty, the client in that folder of sources
// takes part too.
func measureMorphs(ctx context.Context, out io.Writer, small bool, baseline string) error {
	chromium := ""
	for _, name := range []string{os.Getenv("LOCKSTEP_TEST_CHROMIUM"), "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			chromium = path
			break
		}
	}
	if chromium == "" {
		fmt.Fprintln(out, "\nno Chromium: its part is left out")
		return nil
	}
	modules := os.DirFS("node_modules")
	if _, err := fs.Stat(modules, "idiomorph"); err != nil {
		return errors.New("the other morphs are missing: npm ci in this folder, and run it from here (or -browser=false)")
	}
	page, err := openLivePage(ctx)
	if err != nil {
		return err
	}
	defer page.close()
	addr, stop, err := serveBrowser(ctx, page, modules, baseline)
	if err != nil {
		return err
	}
	defer stop()

	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(chromium), chromedp.NoSandbox, chromedp.DisableGPU)
	allocator, free := chromedp.NewExecAllocator(ctx, options...)
	defer free()
	tab, end := chromedp.NewContext(allocator)
	defer end()
	tab, cancel := context.WithTimeout(tab, 10*time.Minute)
	defer cancel()
	runs, publishes := 300, 100
	if small {
		runs, publishes = 50, 20
	}
	if err := applies(tab, out, addr, runs, baseline != ""); err != nil {
		return err
	}
	if err := firstCopies(tab, out, addr); err != nil {
		return err
	}
	return arrivals(tab, out, addr, page, publishes)
}

// serveBrowser serves the pages, the client's modules one by one, and those of npm.
func serveBrowser(ctx context.Context, page *livePage, modules fs.FS, baseline string) (addr string, stop func(), err error) {
	files, err := fs.Sub(pages, "apply")
	if err != nil {
		return "", nil, err
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	r := chi.NewRouter()
	r.Use(precise, page.live.Middleware)
	page.routes(r)
	r.Handle("/client/*", http.StripPrefix("/client", http.FileServer(http.Dir("../static/src"))))
	if baseline != "" {
		r.Handle("/baseline/*", http.StripPrefix("/baseline", http.FileServer(http.Dir(baseline))))
	}
	r.Handle("/modules/*", http.StripPrefix("/modules", http.FileServerFS(modules)))
	r.Handle("/*", http.FileServerFS(files))
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan error, 1)
	go func() { done <- page.live.ServeListener(ctx, ln, r) }()
	return ln.Addr().String(), func() { cancel(); <-done }, nil
}

// precise isolates pages, whose clock has 5 µs then instead of 100.
func precise(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cross-Origin-Opener-Policy", "same-origin")
		w.Header().Set("Cross-Origin-Embedder-Policy", "require-corp")
		next.ServeHTTP(w, r)
	})
}

// applied is what one way needs for one fragment, in ms.
type applied struct {
	Fragment, Way        string
	Bytes                int
	Apply, Least, Layout float64
}

// applies prints what it takes to apply an update. It compares each way with Turbo's, and with our morph or that of the baseline.
func applies(tab context.Context, out io.Writer, addr string, runs int, hasBaseline bool) error {
	url, reference := "http://"+addr+"/page.html", "lockstep"
	if hasBaseline {
		url, reference = url+"?baseline", "baseline"
	}
	if err := open(tab, url, "globalThis.measure !== undefined"); err != nil {
		return err
	}
	found, err := evaluate[[]applied](tab, fmt.Sprintf("measure(%d)", runs))
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "\nAn update applied, median of %d:\n\n", runs)
	fmt.Fprintf(out, "| fragment | way | apply ms | layout ms | apply / Turbo's | apply / %[1]s's | least / %[1]s's |\n", reference)
	fmt.Fprintln(out, "| --- | --- | ---: | ---: | ---: | ---: | ---: |")
	turbo, ours := map[string]applied{}, map[string]applied{}
	for _, f := range found {
		switch f.Way {
		case "turbo":
			turbo[f.Fragment] = f
		case reference:
			ours[f.Fragment] = f
		}
	}
	for _, f := range found {
		fmt.Fprintf(out, "| %s, %d B | %s | %.3f | %.3f | %.2f | %.2f | %.2f |\n", f.Fragment, f.Bytes, f.Way, f.Apply, f.Layout,
			f.Apply/turbo[f.Fragment].Apply, f.Apply/ours[f.Fragment].Apply, f.Least/ours[f.Fragment].Least)
	}
	return nil
}

// arrivals prints how long publishing takes until the document shows it.
func arrivals(tab context.Context, out io.Writer, addr string, page *livePage, publishes int) error {
	if err := open(tab, "http://"+addr+"/live", `document.documentElement.dataset.lsStatus === "connected" && globalThis.took !== undefined`); err != nil {
		return err
	}
	for n := range publishes + 5 {
		if err := page.publish(tab, 1000+n); err != nil {
			return err
		}
	}
	took, err := evaluate[map[string][]float64](tab, "took")
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "\nFrom publish to DOM, a 3 KB list:\n\n| way | times | p50 ms | p95 ms |\n| --- | ---: | ---: | ---: |\n")
	for _, way := range []string{"lockstep", "turbo"} {
		times := took[way]
		if len(times) < publishes {
			return fmt.Errorf("%s: %d of %d lists arrived", way, len(times), publishes)
		}
		times = times[len(times)-publishes:]
		fmt.Fprintf(out, "| %s | %d | %.2f | %.2f |\n", way, len(times), median(times), quantile(times, 0.95))
	}
	return nil
}

// open opens a page and waits until something is true of it.
func open(tab context.Context, url, ready string) error {
	if err := chromedp.Do(tab, chromedp.Navigate(url)); err != nil {
		return err
	}
	for end := time.Now().Add(patience / 2); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if is, err := evaluate[bool](tab, ready); is && err == nil {
			return nil
		}
	}
	return fmt.Errorf("%s did not come to: %s", url, ready)
}

func evaluate[T any](tab context.Context, js string) (T, error) {
	return chromedp.Run(tab, chromedp.Evaluate[T](js, chromedp.EvalAwaitPromise))
}
