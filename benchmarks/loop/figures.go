package main

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// figures are the sums of a design's rounds, which all have the same number of pages. Without rounds, pages is 0.
type figures struct {
	pages, rounds                  int
	delays                         []time.Duration // one for each submit, sorted
	cpu                            time.Duration
	bytes, updates, heap, resident int64
}

func (f figures) percentile(p int) float64 {
	return f.delays[(len(f.delays)*p+99)/100-1].Seconds() * 1e3
}

func (f figures) cpuOfSubmit() float64   { return f.cpu.Seconds() * 1e3 / float64(len(f.delays)) }
func (f figures) cpuOfUpdate() float64   { return f.cpu.Seconds() * 1e6 / float64(f.updates) }
func (f figures) bytesOfUpdate() float64 { return float64(f.bytes) / float64(f.updates) }

// updatesOfSubmit is below 1 if submits share an update.
func (f figures) updatesOfSubmit() float64 {
	return float64(f.updates) / float64(len(f.delays)*f.pages)
}

// kibPerPage divides bytes of memory among the pages of all rounds.
func (f figures) kibPerPage(sum int64) float64 {
	return float64(sum) / 1024 / float64(f.rounds*f.pages)
}

// printTable prints a table of docs/reference/benchmarks.md. Each design has figures with few pages, and may have some with many.
func printTable(processes int, designs []design, few, many []figures) {
	fmt.Printf("| server processes: %d |", processes)
	for _, d := range designs {
		fmt.Printf(" %s |", d.title)
	}
	fmt.Println("\n|---|" + strings.Repeat("--:|", len(designs)))
	printRow("open pages", few, func(i int) string { return whole(float64(few[i].pages)) })
	printRow("submit to the last page, p50, ms", few, func(i int) string { return whole(few[i].percentile(50)) })
	printRow("submit to the last page, p99, ms", few, func(i int) string { return whole(few[i].percentile(99)) })
	printRow("server CPU for a submit, ms", few, func(i int) string { return whole(few[i].cpuOfSubmit()) })
	printRow("bytes of an update to one page", few, func(i int) string { return whole(few[i].bytesOfUpdate()) })
	printRow("updates of one page / submits", few, func(i int) string { return ratio(few[i].updatesOfSubmit()) })
	printRow("server heap and stacks for a page, KiB", few, func(i int) string { return whole(few[i].kibPerPage(few[i].heap)) })
	printRow("server resident memory for a page, KiB", few, func(i int) string { return whole(few[i].kibPerPage(few[i].resident)) })
	if *growth > *pageCount {
		grown, base := whole(float64(*growth)), whole(float64(*pageCount))
		printRow("submit to the last of "+grown+" pages, p99, ms", many, func(i int) string { return whole(many[i].percentile(99)) })
		printRow("server CPU for an update: with "+grown+" pages / with "+base, many, func(i int) string {
			return ratio(many[i].cpuOfUpdate() / few[i].cpuOfUpdate())
		})
		printRow("server heap for a page: with "+grown+" pages / with "+base, many, func(i int) string {
			return ratio(many[i].kibPerPage(many[i].heap) / few[i].kibPerPage(few[i].heap))
		})
	}
	fmt.Println()
}

// printRow prints the cell of each design, or an empty one if the design was not measured.
func printRow(label string, measured []figures, cell func(design int) string) {
	fmt.Printf("| %s |", label)
	for i, f := range measured {
		if f.pages > 0 {
			fmt.Print(" ", cell(i))
		}
		fmt.Print(" |")
	}
	fmt.Println()
}

func ratio(x float64) string { return strconv.FormatFloat(x, 'f', 2, 64) }

// whole rounds a number and separates its thousands.
func whole(x float64) string {
	text := strconv.FormatFloat(x, 'f', 0, 64)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
