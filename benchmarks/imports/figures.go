package main

import (
	"fmt"
	"time"
)

// figures are the results of one build on one database.
type figures struct {
	checking, storing, cleanup cost
	waits                      []time.Duration // of the saves, sorted
}

// cost has the seconds of one phase.
type cost struct {
	program, backends float64 // processor time
	elapsed           float64
}

func (c cost) processor() float64 { return c.program + c.backends }

// wait returns a percentile of the saves in milliseconds.
func (f figures) wait(percent int) float64 {
	rank := (len(f.waits)*percent + 99) / 100
	return f.waits[rank-1].Seconds() * 1000
}

func printTable(kind string, released, today figures) {
	row := func(label string, places int, of func(figures) float64) {
		ratio := "-"
		if of(released) > 0 {
			ratio = fmt.Sprintf("%.3f", of(today)/of(released))
		}
		fmt.Printf("| %s | %.*f | %.*f | %s |\n", label, places, of(released), places, of(today), ratio)
	}
	fmt.Printf("| %s, %d rows | 0.7 | today | ratio |\n|---|--:|--:|--:|\n", kind, *rows)
	row("upload and check, CPU seconds", 2, func(f figures) float64 { return f.checking.processor() })
	row("upload and check, seconds", 2, func(f figures) float64 { return f.checking.elapsed })
	row("storing, CPU seconds", 2, func(f figures) float64 { return f.storing.processor() })
	if kind == "postgres" {
		row("of these, the backends", 2, func(f figures) float64 { return f.storing.backends })
	}
	row("storing, seconds", 2, func(f figures) float64 { return f.storing.elapsed })
	row("cleanup, CPU seconds", 2, func(f figures) float64 { return f.cleanup.processor() })
	if *withSaves {
		row("saves", 0, func(f figures) float64 { return float64(len(f.waits)) })
		row("wait of a save, p50, ms", 1, func(f figures) float64 { return f.wait(50) })
		row("wait of a save, p99, ms", 1, func(f figures) float64 { return f.wait(99) })
		row("wait of a save, longest, ms", 1, func(f figures) float64 { return f.wait(100) })
	}
	fmt.Println()
}
