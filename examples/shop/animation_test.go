package main

import (
	"cmp"
	"image"
	"image/color"
	"image/gif"
	"io"
	"maps"
	"slices"
	"time"
)

// animation is a sequence of pictures of one size.
type animation []still

type still struct {
	picture *image.RGBA
	shown   time.Duration
}

// encode writes a GIF that repeats. Each frame has only the pixels that differ from the frame before, which keeps the file small.
func (a animation) encode(w io.Writer) error {
	colors := a.palette()
	transparent := uint8(len(colors))
	palette := append(slices.Clone(colors), color.RGBA{})
	nearest := map[color.RGBA]uint8{}
	bounds := a[0].picture.Rect
	out := gif.GIF{Config: image.Config{ColorModel: palette, Width: bounds.Dx(), Height: bounds.Dy()}}
	for i, s := range a {
		frame, changed := image.NewPaletted(bounds, palette), image.Rect(0, 0, 1, 1)
		for y := range bounds.Dy() {
			for x := range bounds.Dx() {
				c := s.picture.RGBAAt(x, y)
				if i > 0 && c == a[i-1].picture.RGBAAt(x, y) {
					frame.SetColorIndex(x, y, transparent)
					continue
				}
				if _, ok := nearest[c]; !ok {
					nearest[c] = uint8(colors.Index(c))
				}
				frame.SetColorIndex(x, y, nearest[c])
				changed = changed.Union(image.Rect(x, y, x+1, y+1))
			}
		}
		out.Image = append(out.Image, frame.SubImage(changed).(*image.Paletted))
		out.Delay = append(out.Delay, int(s.shown/(10*time.Millisecond)))
		out.Disposal = append(out.Disposal, gif.DisposalNone)
	}
	return gif.EncodeAll(w, &out)
}

// palette returns up to 255 of the most frequent colors. It takes only one of several that look alike, so that rare colors have room.
func (a animation) palette() (palette color.Palette) {
	counts := map[color.RGBA]int{}
	for _, s := range a {
		for pixel := range slices.Chunk(s.picture.Pix, 4) {
			counts[color.RGBA{pixel[0], pixel[1], pixel[2], pixel[3]}]++
		}
	}
	taken := map[color.RGBA]bool{}
	for _, c := range slices.SortedFunc(maps.Keys(counts), func(x, y color.RGBA) int { return cmp.Compare(counts[y], counts[x]) }) {
		if alike := (color.RGBA{R: c.R / 8, G: c.G / 8, B: c.B / 8}); !taken[alike] && len(palette) < 255 {
			taken[alike] = true
			palette = append(palette, c)
		}
	}
	return palette
}
