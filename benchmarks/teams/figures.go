package main

import (
	"fmt"
	"math"
	"strings"
	"time"
)

// none is the cell of a figure that was not measured.
const none = "-"

var columns = []string{
	"application", "database", "teams", "pages", "lost pages", "open results of tasks", "other open results",
	"writes a second", "counted writes", "reads for each write",
	"processors: program", "its backends", "writers' backends", "benchmark",
	"ms for each write: program", "its backends", "writers' backends",
	"timed writes", "never arrived", "commit to page, p50, ms", "p99, ms", "worst, ms", "memory, MB", "for a page, kB",
	"idle: reads a second", "program, %", "its backends, %",
}

// figures are the results of one load.
type figures struct {
	idle, busy  phase
	memory      int             // bytes after the writes
	emptyMemory int             // before the first page
	delays      []time.Duration // of the timed writes that have arrived, sorted
	missing     int             // the other timed writes
}

func printHeader() {
	fmt.Println("|", strings.Join(columns, " | "), "|")
	fmt.Println("|---|---|" + strings.Repeat("--:|", len(columns)-2))
}

func (l *load) printRow(f figures) {
	busy, idle := f.busy, f.idle
	all, counted := float64(l.writers.all.Load()), float64(l.writers.counted.Load())
	postgres := 1.0 // a factor that removes the figures of backends on SQLite
	if !l.db.IsPostgres {
		postgres = math.NaN()
	}
	// The writers work for all teams, and the program only for the open ones.
	msPerWrite := func(processors, writes float64) string { return decimal(processors*busy.seconds*1000/writes, 2) }
	idleShare := func(processors float64) string {
		if idle.seconds == 0 {
			return none
		}
		return decimal(100*processors, 1)
	}
	idleReads := idle.after.tasks.reads + idle.after.others.reads - idle.before.tasks.reads - idle.before.others.reads
	cells := []any{
		l.number, l.kind, l.size, l.pages.opened.Load(), l.pages.lost.Load(), busy.before.tasks.open, busy.before.others.open,
		decimal(all/busy.seconds, 1), decimal(counted, 0), decimal(float64(busy.after.tasks.reads-busy.before.tasks.reads)/counted, 1),
		decimal(busy.used.Program, 2), decimal(busy.used.Backends*postgres, 2), decimal(busy.used.OwnBackends*postgres, 2), decimal(busy.used.Benchmark, 2),
		msPerWrite(busy.used.Program, counted), msPerWrite(busy.used.Backends*postgres, counted), msPerWrite(busy.used.OwnBackends*postgres, all),
		len(f.delays) + f.missing, f.missing, f.percentile(50), f.percentile(99), f.percentile(100),
		f.memory / 1e6, (f.memory - f.emptyMemory) / int(l.pages.opened.Load()) / 1e3,
		decimal(float64(idleReads)/idle.seconds, 1), idleShare(idle.used.Program), idleShare(idle.used.Backends * postgres),
	}
	for _, cell := range cells {
		fmt.Print("| ", cell, " ")
	}
	fmt.Println("|")
}

// percentile returns a delay in milliseconds. The writes that have not arrived count as the slowest ones.
func (f figures) percentile(percent int) string {
	rank := ((len(f.delays)+f.missing)*percent + 99) / 100
	switch {
	case rank == 0:
		return none
	case rank > len(f.delays):
		return fmt.Sprint("over ", drainTime.Milliseconds())
	}
	return fmt.Sprint(f.delays[rank-1].Milliseconds())
}

// decimal formats a number, which may be the result of a division by zero.
func decimal(x float64, places int) string {
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return none
	}
	return fmt.Sprintf("%.*f", places, x)
}
