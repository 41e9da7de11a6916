package main

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/base64"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// TestScreenshotOfTwoWindows records the animation for the README. `make screenshot` sets LOCKSTEP_SCREENSHOT to its folder.
func TestScreenshotOfTwoWindows(t *testing.T) {
	seedtest.Slow(t)
	const ada, ben = 0, 1
	folder := os.Getenv("LOCKSTEP_SCREENSHOT")
	r := newRecorder(t, openShop(t, config{}), "/?category=Windowsill", cardOf("folding-stool"))
	if folder != "" {
		r.steps = 8
	}
	r.record(time.Second)
	r.addToCart(ada, "folding-stool", "Only 2 left")
	r.addToCart(ben, "folding-stool", "Only 1 left")
	r.addToCart(ada, "hanging-planter", "Sold out")

	var file bytes.Buffer
	if err := r.animation.encode(&file); err != nil {
		t.Fatal(err)
	}
	if file.Len() > 400_000 {
		t.Errorf("the animation has %d bytes, want at most 400,000", file.Len())
	}
	if err := os.WriteFile(filepath.Join(cmp.Or(folder, t.TempDir()), "shop.gif"), file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

func cardOf(sku string) string { return `.card:has([href$="` + sku + `"])` }

//go:embed testdata/desktop.html
var desktopHTML []byte

// recorder films the windows of two visitors. A third page, the desktop, shows their screenshots side by side.
type recorder struct {
	t         *testing.T
	windows   [2]*chromiumtest.Page
	desktop   *chromiumtest.Page
	pointer   image.Point // on the desktop
	steps     int         // frames of one move of the pointer
	animation animation
}

// newRecorder opens a path in both windows, and scrolls them to an element.
func newRecorder(t *testing.T, shop *testShop, path, selector string) *recorder {
	b := chromiumtest.Open(t)
	r := &recorder{t: t, desktop: b.Visitor(t), steps: 1}
	r.desktop.Do(chromedp.EmulateViewport(842, 432, chromedp.EmulateScale(2)))
	r.desktop.Goto("data:text/html;base64," + base64.StdEncoding.EncodeToString(desktopHTML))
	for i := range r.windows {
		p := b.Visitor(t)
		p.Do(chromedp.EmulateViewport(400, 372, chromedp.EmulateScale(2)))
		p.SetScheme("light")
		shop.visit(p, path)
		p.Eval(`scrollBy({top: document.querySelector(`+quoted(selector)+`).getBoundingClientRect().top - 66, behavior: "instant"})`, nil)
		p.WaitFor(`[...document.images].filter(i => i.y > 0 && i.y < innerHeight).every(i => i.complete)`)
		r.windows[i] = p
	}
	r.showWindows()
	r.placePointer(image.Pt(412, 390))
	return r
}

// addToCart films a click in one window, and then both windows when they show how many pieces are left.
func (r *recorder) addToCart(window int, sku, left string) {
	button, note := cardOf(sku)+" button", cardOf(sku)+" .left"
	box := r.locate(window, button)
	from, to := r.pointer, box.Max.Sub(image.Pt(box.Dx()/5, box.Dy()/2))
	for step := 1; step <= r.steps; step++ {
		r.placePointer(from.Add(to.Sub(from).Mul(step).Div(r.steps)))
		r.record(50 * time.Millisecond)
	}
	r.windows[window].Press(button)
	r.showWindows()
	r.record(400 * time.Millisecond)
	r.windows[window].Release(button)
	shows(r.windows[window], cardOf(sku)+" .in-cart", "1 in your cart")
	for _, p := range r.windows {
		shows(p, note, left)
	}
	r.showWindows()
	box = r.locate(1-window, note)
	r.desktop.Eval(fmt.Sprintf(`ring.style = "left: %dpx; top: %dpx; width: %dpx; height: %dpx", ring.hidden = false`, box.Min.X, box.Min.Y, box.Dx(), box.Dy()), nil)
	r.record(2 * time.Second)
	r.desktop.Eval(`ring.hidden = true`, nil)
}

// locate returns where the desktop shows an element of a window.
func (r *recorder) locate(window int, selector string) image.Rectangle {
	boxOf := func(p *chromiumtest.Page, element string) image.Rectangle {
		var box struct{ Left, Top, Right, Bottom float64 }
		p.Eval(element+`.getBoundingClientRect().toJSON()`, &box)
		return image.Rect(int(box.Left), int(box.Top), int(box.Right), int(box.Bottom))
	}
	corner := boxOf(r.desktop, fmt.Sprintf("document.images[%d]", window)).Min
	return boxOf(r.windows[window], `document.querySelector(`+quoted(selector)+`)`).Add(corner)
}

func (r *recorder) placePointer(at image.Point) {
	r.pointer = at
	r.desktop.Eval(fmt.Sprintf(`pointer.style = "left: %dpx; top: %dpx"`, at.X, at.Y), nil)
}

// showWindows puts new screenshots of the windows on the desktop.
func (r *recorder) showWindows() {
	for i, p := range r.windows {
		p.WaitFor(`document.getAnimations().length === 0`)
		r.desktop.Eval(fmt.Sprintf(`void (document.images[%d].src = "data:image/png;base64,%s")`, i, base64.StdEncoding.EncodeToString(r.screenshot(p))), nil)
	}
	r.desktop.WaitFor(`Promise.all([...document.images].map(i => i.decode())).then(() => true)`)
}

// record adds the desktop to the animation.
func (r *recorder) record(shown time.Duration) {
	decoded, err := png.Decode(bytes.NewReader(r.screenshot(r.desktop)))
	if err != nil {
		r.t.Fatal(err)
	}
	picture := image.NewRGBA(decoded.Bounds())
	draw.Draw(picture, picture.Rect, decoded, image.Point{}, draw.Src)
	r.animation = append(r.animation, still{picture, shown})
}

// screenshot returns a PNG of a page.
func (r *recorder) screenshot(p *chromiumtest.Page) []byte {
	path := filepath.Join(r.t.TempDir(), "page.png")
	p.Screenshot(path)
	data, err := os.ReadFile(path)
	if err != nil {
		r.t.Fatal(err)
	}
	return data
}
