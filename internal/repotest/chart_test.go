package repotest

import (
	"flag"
	"fmt"
	"html"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var updateChart = flag.Bool("update", false, "draw the chart of the benchmarks again")

// chartRows are the labels of the rows that the chart shows, from the first table of the benchmarks.
var chartRows = []string{
	"submit to the last page, p99, ms",
	"server CPU for a submit, ms",
	"bytes of an update to one page",
	"server resident memory for a page, KiB",
}

func TestChartShowsTheFiguresOfTheBenchmarks(t *testing.T) {
	t.Chdir(mainFolder)
	const path = "docs/reference/benchmarks.svg"
	page, err := os.ReadFile("docs/reference/benchmarks.md")
	if err != nil {
		t.Fatal(err)
	}
	want, err := drawChart(firstTable(string(page)))
	if err == nil && *updateChart {
		err = os.WriteFile(path, []byte(want), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != want {
		t.Errorf("%s is missing or out of date: run go test -run Chart ./internal/repotest -update", path)
	}
}

// rangeInCell matches the range below a median.
var rangeInCell = regexp.MustCompile(`<br><small>.*?</small>`)

// firstTable returns the headings of the columns in the first table of a page, and the cells of its rows by their labels. It leaves out the ranges.
func firstTable(page string) (columns []string, rows map[string][]string) {
	_, table, _ := strings.Cut(page, "\n|")
	table, _, _ = strings.Cut(table, "\n\n")
	rows = map[string][]string{}
	for line := range strings.Lines(rangeInCell.ReplaceAllString(table, "")) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if columns == nil {
			columns = cells[1:]
		}
		rows[cells[0]] = cells[1:]
	}
	return columns, rows
}

// chartFrame takes the height and the content. The chart is narrow enough for a phone. It has a background of its own,
// because the theme of a site can differ from that of the system.
const chartFrame = `<svg xmlns="http://www.w3.org/2000/svg" width="450" viewBox="0 0 360 %d" font-family="system-ui, sans-serif" font-size="12">
<style>
svg { fill: #1f2328 } .back { fill: #f6f8fa } .ours { fill: #0969da } .peer { fill: #8c959f }
@media (prefers-color-scheme: dark) { svg { fill: #f0f6fc } .back { fill: #151b23 } .ours { fill: #58a6ff } .peer { fill: #6e7681 } }
</style>
<rect class="back" width="100%%" height="100%%" rx="8"/>
%s</svg>
`

// drawChart returns an SVG with a group of bars for each of chartRows. It leaves out designs that had fewer pages than the first one.
func drawChart(designs []string, rows map[string][]string) (string, error) {
	const margin, barsBegin, longestBar, lineHeight = 12, 160, 150, 18
	for _, label := range append([]string{"open pages"}, chartRows...) {
		if len(designs) == 0 || len(rows[label]) != len(designs) {
			return "", fmt.Errorf("the first table needs a row %q with a figure for each design", label)
		}
	}
	var svg strings.Builder
	y, pages := 24, rows["open pages"]
	write := func(x float64, attributes, text string) {
		fmt.Fprintf(&svg, "<text x=\"%.1f\" y=\"%d\"%s>%s</text>\n", x, y, attributes, html.EscapeString(text))
	}
	write(margin, ` font-size="14"`, pages[0]+" open pages. Shorter bars are better.")
	for _, label := range chartRows {
		y += lineHeight + margin
		write(margin, ` font-weight="bold"`, label)
		values := make([]float64, len(designs))
		for i, cell := range rows[label] {
			value, err := strconv.ParseFloat(strings.ReplaceAll(cell, ",", ""), 64)
			if err != nil {
				return "", fmt.Errorf("row %q: %w", label, err)
			}
			if pages[i] == pages[0] {
				values[i] = value
			}
		}
		for i, design := range designs {
			if pages[i] != pages[0] {
				continue
			}
			y += lineHeight
			class, width := "peer", max(1, longestBar*values[i]/slices.Max(values))
			if strings.HasPrefix(design, "Lockstep") {
				class = "ours"
			}
			write(margin, "", design)
			fmt.Fprintf(&svg, "<rect class=%q x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"12\"/>\n", class, barsBegin, y-10, width)
			write(barsBegin+width+4, "", rows[label][i])
		}
	}
	return fmt.Sprintf(chartFrame, y+margin+2, svg.String()), nil
}
