// Package chromiumtest drives a real Chromium from Go tests. A test calls [Open] and [Browser.Visitor], and then [Page.Goto], [Page.Click],
// [Page.Type], [Page.WaitText] and [Page.Quiet].
//
// A test opens the browser and as many visitors as it needs. Each visitor has its own window and cookies. The methods of a Page
// fail the test if something goes wrong, so a test needs no error handling:
//
//	b := chromiumtest.Open(t)
//	alice, bob := b.Visitor(t), b.Visitor(t)
//	alice.Goto(url)
//	bob.Goto(url)
//	alice.Click("#add")
//	bob.WaitText("#count", "1")
//	bob.Quiet()
//
// # Lifecycle
//
// If the package's TestMain calls Main, all tests share one browser process. Otherwise each test that calls Open starts its own.
// No process outlives the tests.
//
// # Concurrency
//
// Several goroutines can use different Pages at the same time. Only one goroutine can use a Page.
package chromiumtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
)

const (
	// pathVar contains the path of the executable if it is not in PATH under a usual name.
	pathVar = "LOCKSTEP_TEST_CHROMIUM"
	// requireVar set to 1 turns a missing browser from a skip into a failure.
	requireVar = "LOCKSTEP_TEST_REQUIRE_CHROMIUM"
)

// Browser is one running Chromium.
type Browser struct {
	ctx   context.Context
	close func()
}

// shared is the browser that all tests use if TestMain calls Main.
var shared struct {
	sync.Mutex
	on      bool
	browser *Browser
}

// Main runs a package's tests with one shared browser and returns the exit code for os.Exit. The first call of Open starts the
// browser.
func Main(m *testing.M) int {
	shared.Lock()
	shared.on = true
	shared.Unlock()
	defer func() {
		shared.Lock()
		defer shared.Unlock()
		if shared.browser != nil {
			shared.browser.close()
			shared.browser = nil
		}
		shared.on = false
	}()
	return m.Run()
}

// Open returns a running Chromium. If Chromium is not installed, it skips the test, or fails it if
// LOCKSTEP_TEST_REQUIRE_CHROMIUM=1.
func Open(t testing.TB) *Browser {
	t.Helper()
	path, err := find()
	if err != nil {
		if os.Getenv(requireVar) == "1" {
			t.Fatal(err)
		}
		t.Skip(err)
	}
	shared.Lock()
	defer shared.Unlock()
	if shared.browser != nil {
		return shared.browser
	}
	b, err := start(path)
	if err != nil {
		t.Fatalf("start %s: %v", path, err)
	}
	if shared.on {
		shared.browser = b
	} else {
		t.Cleanup(b.close)
	}
	return b
}

// find returns the executable's path, or an error that explains how to provide it.
func find() (string, error) {
	if path := os.Getenv(pathVar); path != "" {
		found, err := exec.LookPath(path)
		if err != nil {
			return "", fmt.Errorf("%s: %w", pathVar, err)
		}
		return found, nil
	}
	// The headless shell is Chromium without its user interface. A visitor costs a quarter of the CPU time there.
	for _, name := range []string{"chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("no Chromium: put chromium-headless-shell, chromium, chromium-browser or google-chrome in PATH, or set %s to its path", pathVar)
}

// start launches the executable with a new profile, which Browser.close removes.
func start(path string) (*Browser, error) {
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path),
		chromedp.NoSandbox,
		chromedp.DisableGPU,
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("enable-bfcache", true), // the headless shell has no back/forward cache otherwise
		// The first two are chromedp's default. The next two render the address bar's popup in each window, which doubles its CPU time.
		// The last one starts a process for each visitor that no page uses.
		chromedp.Flag("disable-features", "Translate,BlinkGenPropertyTrees,WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess"),
		chromedp.WindowSize(1280, 900),
	)
	allocator, free := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, cancel := chromedp.NewContext(allocator)
	stop := func() {
		cancel()
		free()
	}
	if err := chromedp.Do(ctx); err != nil { // the first call starts the process and binds it to ctx
		stop()
		return nil, err
	}
	return &Browser{ctx: ctx, close: stop}, nil
}
