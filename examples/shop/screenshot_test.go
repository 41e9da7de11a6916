package main

import (
	"cmp"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// TestScreenshot takes the picture for the README. `make screenshot` sets LOCKSTEP_SCREENSHOT to its folder.
func TestScreenshot(t *testing.T) {
	path := filepath.Join(cmp.Or(os.Getenv("LOCKSTEP_SCREENSHOT"), t.TempDir()), "shop.png")
	shop := openShop(t, config{})
	b := chromiumtest.Open(t)
	other, p := b.Visitor(t), b.Visitor(t)
	for _, page := range []*chromiumtest.Page{other, p} {
		page.Viewport(1200, 800)
		page.SetScheme("light")
		page.Goto(shop.URL + "/")
		page.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
	}
	before := p.Text(".card .left")
	other.Click(".card .quick button")
	p.WaitFor(`document.querySelector(".card .left").textContent !== "` + before + `"`)
	p.Click(".card:nth-child(3) .quick button")
	p.WaitText(".count span", "1")
	p.WaitFor(`[...document.images].filter(i => i.getBoundingClientRect().top < innerHeight).every(i => i.complete)`)
	p.Screenshot(path)
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	picture, err := png.DecodeConfig(f)
	if err != nil || picture.Width != 1200 {
		t.Errorf("the screenshot is %d pixels wide, %v; want 1200", picture.Width, err)
	}
}
