package csvfile

import (
	"regexp"
	"strings"
)

// listSeparators are those that people put between the items of one cell.
const listSeparators = ",;|\r\n，；、"

// listItem matches an item in quotation marks, in which two of them stand for one, or else all up to the next separator.
var listItem = regexp.MustCompile(`[\s\p{Z}]*"((?:[^"]|"")*)"[\s\p{Z}]*(?:[` + listSeparators + `]|$)|[^` + listSeparators + `]+`)

// JoinList returns one cell for several texts, which SplitList reads again.
func JoinList(items []string) string {
	var written []string
	for _, item := range items {
		if strings.ContainsAny(item, listSeparators+`"`) {
			item = `"` + strings.ReplaceAll(item, `"`, `""`) + `"`
		}
		written = append(written, item)
	}
	return strings.Join(written, ", ")
}

// SplitList returns the items of a cell that are not blank.
func SplitList(cell string) (items []string) {
	for _, at := range listItem.FindAllStringSubmatchIndex(cell, -1) {
		item := cell[at[0]:at[1]]
		if at[2] >= 0 {
			item = strings.ReplaceAll(cell[at[2]:at[3]], `""`, `"`)
		}
		if !IsBlank(item) {
			items = append(items, strings.TrimSpace(item))
		}
	}
	return items
}
