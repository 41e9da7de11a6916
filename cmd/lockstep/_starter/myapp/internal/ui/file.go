package ui

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// maxListedPicture is the size in bytes up to which a list has a preview. A preview is the whole file, and a list can have 25 of them.
const maxListedPicture = 1_000_000

// pictureTypes are those that all browsers show.
var pictureTypes = []string{"image/avif", "image/gif", "image/jpeg", "image/png", "image/svg+xml", "image/webp"}

func isPicture(file actors.File) bool {
	return slices.Contains(pictureTypes, file.Type)
}

// fileSize writes a number of bytes for people: 12 B, 340 kB, 1.2 MB.
func fileSize(bytes int64) string {
	size, units := float64(bytes), []string{"B", "kB", "MB", "GB"}
	for size >= 999.5 && len(units) > 1 {
		size, units = size/1000, units[1:]
	}
	decimals := 0
	if size < 10 {
		decimals = 1
	}
	return LocalNumber(strings.TrimSuffix(strconv.FormatFloat(size, 'f', decimals, 64), ".0")) + " " + units[0]
}
