// Package firefoxtest lets Go tests use a page in a real Firefox. A test calls [Open] and [Browser.Visitor], and then [Page.Goto],
// [Page.Click], [Page.Type], [Page.WaitText] and [Page.Quiet].
//
// A Page has some of the methods of package chromiumtest, with the same names and behavior, so that one test can run in both browsers:
//
//	for _, p := range []page{chromiumtest.Open(t).Visitor(t), firefoxtest.Open(t).Visitor(t)} {
//		p.Goto(url)
//		p.Click("#add")
//		p.WaitText("#count", "1")
//	}
//
// The package speaks WebDriver BiDi, which Firefox serves itself, so no other program is needed.
//
// # Lifecycle
//
// If a package's TestMain calls Main, its tests share one browser. Otherwise each test that calls Open starts one. No browser outlives
// the tests.
//
// # Concurrency
//
// Several pages may be used concurrently, but each of them by one goroutine only.
package firefoxtest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

const (
	// pathVar names the executable if it is not in PATH under a usual name.
	pathVar = "LOCKSTEP_TEST_FIREFOX"
	// requireVar set to 1 makes tests fail instead of being skipped if there is no browser.
	requireVar = "LOCKSTEP_TEST_REQUIRE_FIREFOX"
	// startTimeout is how long the browser may take to start or to end.
	startTimeout = 90 * time.Second
)

// Browser is one running Firefox.
type Browser struct {
	*session
	cmd     *exec.Cmd
	profile string
}

// shared is the browser of a package whose TestMain calls Main.
var shared struct {
	sync.Mutex
	on      bool
	browser *Browser
}

// Main calls run, which runs a package's tests, and returns its exit code. All tests share one browser, which the first Open starts.
func Main(run func() int) int {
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
	return run()
}

// Open returns a running Firefox. If none is installed, it skips the test, or fails it if LOCKSTEP_TEST_REQUIRE_FIREFOX=1.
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

// find returns the path of the executable, or an error that says how to provide one.
func find() (string, error) {
	if path := os.Getenv(pathVar); path != "" {
		found, err := exec.LookPath(path)
		if err != nil {
			return "", fmt.Errorf("%s: %w", pathVar, err)
		}
		return found, nil
	}
	for _, name := range []string{"firefox-esr", "firefox"} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("no Firefox: put firefox-esr or firefox in PATH, or set %s to its path", pathVar)
}

// preferences disable requests to other servers than those of the tests, questions to the user, and work that only slows down the start.
const preferences = `
user_pref("app.normandy.enabled", false);
user_pref("app.update.auto", false);
user_pref("app.update.disabledForTesting", true);
user_pref("browser.aboutwelcome.enabled", false);
user_pref("browser.ml.enable", false);
user_pref("browser.newtab.preload", false);
user_pref("browser.newtabpage.enabled", false);
user_pref("browser.pagethumbnails.capturing_disabled", true);
user_pref("browser.preonboarding.enabled", false);
user_pref("browser.region.network.url", "");
user_pref("browser.safebrowsing.downloads.remote.enabled", false);
user_pref("browser.safebrowsing.malware.enabled", false);
user_pref("browser.safebrowsing.phishing.enabled", false);
user_pref("browser.search.update", false);
user_pref("browser.shell.checkDefaultBrowser", false);
user_pref("browser.startup.homepage_override.mstone", "ignore");
user_pref("browser.startup.page", 0);
user_pref("captivedetect.canonicalURL", "");
user_pref("datareporting.healthreport.uploadEnabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("dom.ipc.processPrelaunch.enabled", false);
user_pref("dom.push.connection.enabled", false);
user_pref("extensions.enabledScopes", 0);
user_pref("extensions.getAddons.cache.enabled", false);
user_pref("extensions.systemAddon.update.enabled", false);
user_pref("extensions.update.enabled", false);
user_pref("media.gmp-manager.updateEnabled", false);
user_pref("messaging-system.rsexperimentloader.enabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.dns.disablePrefetch", true);
user_pref("network.prefetch-next", false);
user_pref("nimbus.rollouts.enabled", false);
user_pref("services.settings.server", "data:,#");
user_pref("telemetry.fog.test.localhost_port", -1);
user_pref("toolkit.telemetry.enabled", false);
user_pref("toolkit.telemetry.server", "");
user_pref("toolkit.telemetry.unified", false);
`

// start starts the executable with a new profile, which close removes, and opens the session.
func start(path string) (_ *Browser, err error) {
	b := &Browser{}
	if b.profile, err = os.MkdirTemp("", "firefox"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			b.end()
		}
	}()
	if err := os.WriteFile(filepath.Join(b.profile, "user.js"), []byte(preferences), 0o600); err != nil {
		return nil, err
	}
	b.cmd = exec.Command(path, "--headless", "--no-remote", "--remote-debugging-port=0", "--profile", b.profile)
	b.cmd.Env = append(os.Environ(), "HOME="+b.profile, "MOZ_HEADLESS_WIDTH=1280", "MOZ_HEADLESS_HEIGHT=900", "MOZ_CRASHREPORTER_DISABLE=1")
	killWithTests(b.cmd)
	stderr, err := b.cmd.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := b.cmd.Start(); err != nil {
		return nil, err
	}
	address, err := readAddress(stderr)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	b.session, err = openSession(ctx, address+"/session")
	return b, err
}

// readAddress returns the address of the WebDriver BiDi server, which the browser prints. It continues to read, so that the browser never
// blocks.
func readAddress(stderr io.Reader) (string, error) {
	found := make(chan string, 1)
	go func() {
		lines := bufio.NewScanner(stderr)
		for lines.Scan() {
			if _, address, ok := strings.Cut(lines.Text(), "WebDriver BiDi listening on "); ok {
				found <- strings.TrimSpace(address)
			}
		}
		close(found)
		_, _ = io.Copy(io.Discard, stderr) // the scanner stops at a line that is too long
	}()
	select {
	case address, ok := <-found:
		if !ok {
			return "", errors.New("the browser ended before it was ready")
		}
		return address, nil
	case <-time.After(startTimeout):
		return "", fmt.Errorf("the browser was not ready after %s", startTimeout)
	}
}

// close ends the browser.
func (b *Browser) close() {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	_ = b.call(ctx, "browser.close", struct{}{}, nil) // it may have ended already
	b.conn.CloseNow()
	b.end()
}

// end waits two seconds for the process, then kills it, and removes its profile.
func (b *Browser) end() {
	if b.cmd != nil && b.cmd.Process != nil {
		kill := time.AfterFunc(2*time.Second, func() { _ = b.cmd.Process.Kill() })
		_ = b.cmd.Wait() // its exit code does not matter
		kill.Stop()
	}
	_ = os.RemoveAll(b.profile)
}
