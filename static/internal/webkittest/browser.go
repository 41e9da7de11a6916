// Package webkittest lets the tests of the client use a page in a real WebKit, the engine of Safari. It has some of the methods of package
// chromiumtest, with the same names:
//
//	p := webkittest.Visitor(t)
//	p.Goto(url)
//	p.Click("#add")
//	p.WaitText("#count", "1")
//
// The package runs WebKitGTK's MiniBrowser on a virtual screen and speaks WebDriver. That protocol can neither run a script before a page
// nor report errors, so all requests pass through a proxy that adds a script to each page. Pages must use plain HTTP on a loopback address,
// and their Content-Security-Policy must allow scripts and connections to their own origin.
//
// # Lifecycle
//
// Each visitor has a screen and a browser of its own, because the windows of one browser share the cookies and the focus. Both end with
// the test.
//
// # Concurrency
//
// Several pages may be used concurrently, but each of them by one goroutine only.
package webkittest

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static/internal/webdriver"
)

const (
	// requireVar set to 1 makes tests fail instead of being skipped if there is no browser.
	requireVar = "LOCKSTEP_TEST_REQUIRE_WEBKIT"
	// startTimeout is how long a program may take to start, and the driver to answer a command.
	startTimeout = 90 * time.Second
)

// client talks to drivers. It ignores the proxies of the environment.
var client = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: startTimeout}

// Visitor starts a browser with an empty window. If WebKit is not installed, it skips the test, or fails it if
// LOCKSTEP_TEST_REQUIRE_WEBKIT=1.
func Visitor(t testing.TB) *Page {
	t.Helper()
	browser, err := findBrowser()
	if err != nil {
		if os.Getenv(requireVar) == "1" {
			t.Fatal(err)
		}
		t.Skip(err)
	}
	if _, err := sharedRewriter(); err != nil { // compiling it must not count against the time limit of a script
		t.Fatal(err)
	}
	p := &Page{t: t, proxy: startProxy(t)}
	p.Page = webdriver.NewPage(t, pageDriver{p})
	if p.session, err = startSession(t, browser, p.proxy.address); err != nil {
		t.Fatalf("start WebKit: %v", err)
	}
	return p
}

// findBrowser returns the path of MiniBrowser, or an error that says how to install it and the programs that it needs.
func findBrowser() (string, error) {
	const fix = "install Debian's packages webkit2gtk-driver and xvfb"
	for _, name := range []string{"WebKitWebDriver", "Xvfb"} {
		if _, err := exec.LookPath(name); err != nil {
			return "", fmt.Errorf("no WebKit: %s is not in PATH: %s", name, fix)
		}
	}
	for _, pattern := range []string{"/usr/lib/*/webkit2gtk-4.1/MiniBrowser", "/usr/lib*/webkit2gtk-4.1/MiniBrowser", "/usr/lib/*/webkit*gtk-*/MiniBrowser"} {
		if found, _ := filepath.Glob(pattern); len(found) > 0 { // the patterns are valid
			return found[0], nil
		}
	}
	return "", errors.New("no WebKit: MiniBrowser is not below /usr/lib: " + fix)
}

// startSession starts a screen, a driver and a browser, and returns the URL of the WebDriver session.
func startSession(t testing.TB, browser, proxy string) (string, error) {
	home, err := os.MkdirTemp("", "webkit")
	if err != nil {
		return "", err
	}
	t.Cleanup(func() { _ = os.RemoveAll(home) })
	display, err := startScreen(t)
	if err != nil {
		return "", fmt.Errorf("start Xvfb: %w", err)
	}
	// The environment is not inherited, so the browser finds neither the user's desktop nor the user's settings.
	driver, err := startDriver(t, []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + home, "XDG_RUNTIME_DIR=" + home, "TMPDIR=" + home, "DISPLAY=:" + display, "LANG=C.UTF-8",
		"DBUS_SESSION_BUS_ADDRESS=disabled:", "DBUS_SYSTEM_BUS_ADDRESS=disabled:", "NO_AT_BRIDGE=1", "GSETTINGS_BACKEND=memory",
		"GIO_USE_VFS=local", "WEBKIT_DISABLE_COMPOSITING_MODE=1", "WEBKIT_DISABLE_DMABUF_RENDERER=1",
	})
	if err != nil {
		return "", fmt.Errorf("start WebKitWebDriver: %w", err)
	}
	var made struct{ SessionID string }
	err = call(t.Context(), driver+"/session", map[string]any{"capabilities": map[string]any{"alwaysMatch": map[string]any{
		"webkitgtk:browserOptions": map[string]any{"binary": browser, "args": []string{"--automation", "--geometry=1280x900"}},
		"proxy":                    map[string]any{"proxyType": "manual", "httpProxy": proxy, "sslProxy": proxy},
		"timeouts":                 map[string]any{"script": webdriver.Deadline.Milliseconds(), "pageLoad": webdriver.Deadline.Milliseconds()},
	}}}, &made)
	return driver + "/session/" + made.SessionID, err
}

// startScreen starts an X server and returns the number of its display.
func startScreen(t testing.TB) (string, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return "", err
	}
	t.Cleanup(func() { _ = r.Close() })
	cmd := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", "1280x900x24", "-nolisten", "tcp", "-noreset", "-extension", "GLX")
	cmd.ExtraFiles = []*os.File{w}
	_, err = startProcess(t, cmd)
	if err := errors.Join(err, w.Close(), r.SetReadDeadline(time.Now().Add(startTimeout))); err != nil {
		return "", err
	}
	display, err := bufio.NewReader(r).ReadString('\n')
	return strings.TrimSpace(display), err
}

// startDriver starts a WebDriver server and returns its URL. The server cannot choose a port. It ends if another program has taken the
// port in the meantime, and is then started again.
func startDriver(t testing.TB, env []string) (string, error) {
	for range 3 {
		free, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
		if err != nil {
			return "", err
		}
		address := free.Addr().(*net.TCPAddr)
		if err := free.Close(); err != nil {
			return "", err
		}
		cmd := exec.Command("WebKitWebDriver", "--host=127.0.0.1", "--port="+strconv.Itoa(address.Port))
		cmd.Env = env
		ended, err := startProcess(t, cmd)
		if err != nil {
			return "", err
		}
		if url := "http://" + address.String(); awaitDriver(url, ended) {
			return url, nil
		}
	}
	return "", errors.New("it did not become ready in 3 tries")
}

// awaitDriver reports whether the driver becomes ready before it ends or startTimeout passes.
func awaitDriver(url string, ended <-chan struct{}) bool {
	for end := time.Now().Add(startTimeout); time.Now().Before(end); {
		select {
		case <-ended:
			return false
		case <-time.After(webdriver.Interval):
		}
		var status struct{ Ready bool }
		if call(context.Background(), url+"/status", nil, &status) == nil && status.Ready {
			return true
		}
	}
	return false
}

// startProcess starts a program and ends it with all its children when the test ends. The channel is closed when the program has ended.
func startProcess(t testing.TB, cmd *exec.Cmd) (<-chan struct{}, error) {
	isolate(cmd)
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	ended := make(chan struct{})
	go func() {
		_ = cmd.Wait() // its exit code does not matter
		close(ended)
	}()
	t.Cleanup(func() { stop(cmd.Process, ended) })
	return ended, nil
}

// call sends a WebDriver command and decodes its value into into, unless that is nil. A command without params is a GET request.
func call(ctx context.Context, url string, params map[string]any, into any) error {
	method, body := http.MethodGet, new(bytes.Buffer)
	if params != nil {
		method = http.MethodPost
		if err := json.NewEncoder(body).Encode(params); err != nil {
			return err
		}
	}
	req, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return err
	}
	res, err := client.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }()
	var answer struct{ Value json.RawMessage }
	if err := json.NewDecoder(res.Body).Decode(&answer); err != nil {
		return fmt.Errorf("read the driver's answer: %w", err)
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("the driver answered %s", answer.Value)
	}
	if into == nil {
		return nil
	}
	return json.Unmarshal(answer.Value, into)
}
