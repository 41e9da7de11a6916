package firefoxtest

import "os"

// Viewport sets the size of the viewport in CSS pixels.
func (p *Page) Viewport(width, height int) {
	p.t.Helper()
	p.must("browsingContext.setViewport", map[string]any{"viewport": map[string]int{"width": width, "height": height}}, nil)
}

// Screenshot writes a PNG file of the window into a folder that exists.
func (p *Page) Screenshot(path string) {
	p.t.Helper()
	var png struct{ Data []byte }
	p.must("browsingContext.captureScreenshot", map[string]any{}, &png)
	if err := os.WriteFile(path, png.Data, 0o644); err != nil {
		p.common.Fatalf("screenshot: %v", err)
	}
}
