package costs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

const (
	small, large = 240, 2400 // the large form has less than form.MaxRows rows
	// maxRatio is what ten times the input may allocate. It is about 100 for a quadratic cost. A linear one exceeds 10 a little, because
	// large slices and maps grow in smaller steps than small ones.
	maxRatio = 15
	// maxStart limits the bytes for the handlers of a model and their first requests. A list of its nested fields would take far more.
	maxStart = 30 << 20
)

func TestS36_TenTimesTheRequestAllocatesTenTimesAsMuch(t *testing.T) {
	seed := seedtest.Seed(t)
	if len(models) == 1 {
		runWithModels(t, seed)
		return
	}
	rounds := 1
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		rounds = 20
	}
	random, ratios := rand.New(rand.NewPCG(seed, 1)), map[string][]float64{}
	for _, m := range seedtest.Some(models, 3) {
		site := start(t, m)
		for i := range rounds * len(routes) * len(shapes) {
			r := request{model: m, site: site, route: routes[i%len(routes)], shape: shapes[i/len(routes)%len(shapes)], seed: random.Uint64()}
			ratio := r.ratio(t)
			for tries := 1; ratio > maxRatio && tries < 3; tries++ { // a garbage collection can have emptied a pool of buffers
				ratio = r.ratio(t)
			}
			if ratio > maxRatio {
				t.Errorf("%s of %s with %s: ten times the input allocates %.0f times as much: %.300s", r.route, m.typ, r.shape.name, ratio, r.summary)
			}
			ratios[r.route], ratios[r.shape.name] = append(ratios[r.route], ratio), append(ratios[r.shape.name], ratio)
		}
	}
	names := slices.Clone(routes)
	for _, s := range shapes {
		names = append(names, s.name)
	}
	for _, name := range names {
		all := slices.Sorted(slices.Values(ratios[name]))
		t.Logf("%-32s %d pairs of requests, median %4.1f, highest %4.1f", name, len(all), all[len(all)/2], all[len(all)-1])
	}
}

// runWithModels runs the test again, in a build of this package that has random models.
func runWithModels(t *testing.T, seed uint64) {
	folder := t.TempDir()
	added, err := filepath.Abs("random_test.go")
	if err != nil {
		t.Fatal(err)
	}
	source := writeModels(rand.New(rand.NewPCG(seed, 0)), 3)
	overlay, _ := json.Marshal(map[string]any{"Replace": map[string]string{added: filepath.Join(folder, "models.go")}})
	for name, content := range map[string][]byte{"models.go": []byte(source), "overlay.json": overlay} {
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	command := exec.CommandContext(t.Context(), "go", "test", "-overlay", filepath.Join(folder, "overlay.json"), "-vet=off", "-count=1", "-timeout=0", "-v")
	command.Env = append(os.Environ(), fmt.Sprint("LOCKSTEP_TEST_SEED=", seed))
	out, err := command.CombinedOutput()
	if t.Logf("%s", out); err != nil {
		t.Fatalf("%v with these models:\n%s", err, source)
	}
}

// allocated returns the bytes that the process allocates while a function runs.
func allocated(f func()) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}

// start returns the site of a model. It checks that each handler accepts its form, at a cost that follows the form and not the type.
func start(t *testing.T, m model) (site http.Handler) {
	size := allocated(func() {
		site = m.serve(t)
		for _, route := range routes {
			values := load(t, site, route+"?rows=2")
			values.Set("Text", "changed")
			w := httptest.NewRecorder()
			if site.ServeHTTP(w, post(route+"?rows=2", "application/x-www-form-urlencoded", []byte(values.Encode()))); w.Code != http.StatusSeeOther {
				t.Fatalf("%s of %s answers its own form with %d: %s", route, m.typ, w.Code, w.Body)
			}
		}
	})
	if t.Logf("%s: %.1f MB for the start and the first submits", m.typ, size/1e6); size > maxStart {
		t.Fatalf("%s: the cost follows the type", m.typ)
	}
	return site
}

// load returns what the form of a page sends.
func load(t *testing.T, site http.Handler, address string) url.Values {
	w := httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, address, nil))
	page, err := html.Parse(w.Body)
	if err != nil || w.Code != http.StatusOK {
		t.Fatalf("%s has the status %d: %v", address, w.Code, err)
	}
	values := url.Values{}
	for n := range page.Descendants() {
		attributes := map[string]string{}
		for _, a := range n.Attr {
			attributes[a.Key] = a.Val
		}
		if _, isChecked := attributes["checked"]; n.Data == "input" && attributes["type"] != "submit" && (isChecked || attributes["type"] != "checkbox") {
			values.Add(attributes["name"], attributes["value"])
		}
	}
	return values
}

func post(address, contentType string, body []byte) *http.Request {
	r := httptest.NewRequest(http.MethodPost, address, bytes.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Origin", "http://"+r.Host)
	return r
}

// request is one random request to a route, in any size.
type request struct {
	model
	site    http.Handler
	route   string
	shape   shape
	seed    uint64
	summary string // of the last one that was sent
}

// ratio returns how many times as much the request allocates with ten times the input.
func (r *request) ratio(t *testing.T) float64 {
	fewBytes, fewCost := r.send(t, small)
	manyBytes, manyCost := r.send(t, large)
	return manyCost / fewCost * 10 / max(10, manyBytes/fewBytes) // indexes get longer, too
}

// send sends the request in a size, and returns its bytes and those that it has allocated.
func (r *request) send(t *testing.T, n int) (size, cost float64) {
	choose := func(stream uint64) chooser { return chooser{rand.New(rand.NewPCG(r.seed, stream)), r.typ} }
	address, contentType := r.route+"?rows=2", "application/json"
	if r.shape.rows != nil {
		address = fmt.Sprint(r.route, "?rows=", r.shape.rows(n))
	}
	c := choose(0)
	isStranger, hasScript, isFromEqual := c.IntN(3) == 0, c.IntN(2) == 0, c.IntN(2) == 0
	var body []byte
	if r.shape.grow != nil {
		values := load(t, r.site, address)
		r.shape.grow(choose(1), values, n)
		contentType, body = encodeForm(c, values)
	} else if body, _ = json.Marshal(r.shape.document(choose(1), n)); strings.HasPrefix(r.route, "/edit") {
		from := []byte("{}")
		if isFromEqual {
			from = body
		}
		body = fmt.Appendf(nil, `{"from":%s,"to":%s}`, from, body)
	}
	request, w := post(address, contentType, body), httptest.NewRecorder()
	if isStranger {
		request.Header.Set(headerStranger, "1")
	}
	if hasScript && r.shape.grow != nil {
		request.Header.Set("Lockstep-Action", "1")
		request.Header.Set("Lockstep-Page", address)
	}
	cost = allocated(func() { r.site.ServeHTTP(w, request) })
	r.summary = fmt.Sprintf("%d bytes of %s allocate %.0f and get %d: %.100s … %s", len(body), contentType, cost, w.Code, body, body[max(0, len(body)-100):])
	if w.Code >= 500 || w.Code == http.StatusRequestEntityTooLarge {
		t.Fatalf("%s of %s with %s: %s", r.route, r.typ, r.shape.name, r.summary)
	}
	return float64(len(body)), cost
}
