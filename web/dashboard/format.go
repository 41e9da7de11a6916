package dashboard

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

type integer interface {
	~int | ~int32 | ~int64 | ~uint32 | ~uint64
}

// number returns an integer exactly, like "1,187".
func number[N integer](n N) string {
	text := fmt.Sprintf("%d", n)
	for at := len(text) - 3; at > 0 && text[at-1] != '-'; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}

// count is number for a cell of a table, where zero is blank.
func count[N integer](n N) string {
	if n == 0 {
		return ""
	}
	return number(n)
}

// capped is number for a count that stops at runtime.MaxCount.
func capped(n int) string {
	if n >= runtime.MaxCount {
		return number(runtime.MaxCount) + "+"
	}
	return number(n)
}

// plural returns the word that follows a number.
func plural[N integer](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// decimal returns a measured value, such as a rate, with one decimal below 10.
func decimal(x float64) string {
	switch {
	case x > 0 && x < 0.05:
		return "<0.1"
	case x < 10:
		return strings.TrimSuffix(strconv.FormatFloat(x, 'f', 1, 64), ".0")
	}
	return number(int64(math.Round(x)))
}

// byteSize returns a size like "1.4 KB".
func byteSize[N integer](n N) string {
	switch {
	case n < 1000:
		return number(n) + " B"
	case n < 1000_000:
		return decimal(float64(n)/1e3) + " KB"
	}
	return decimal(float64(n)/1e6) + " MB"
}

// duration returns a time span like "0.4 ms", "48 s" or "2 min 10 s". A negative one counts as zero.
func duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d <= 0:
		return "0 s"
	case d < time.Second:
		return decimal(d.Seconds()*1000) + " ms"
	case d < time.Minute:
		return decimal(d.Seconds()) + " s"
	case d < time.Hour:
		return twoUnits(int(d/time.Minute), "min", int(d%time.Minute/time.Second), "s")
	case d < 2*day:
		return twoUnits(int(d/time.Hour), "h", int(d%time.Hour/time.Minute), "min")
	}
	return twoUnits(int(d/day), "d", int(d%day/time.Hour), "h")
}

func twoUnits(large int, largeUnit string, small int, smallUnit string) string {
	if large >= 10 || small == 0 {
		return fmt.Sprintf("%d %s", large, largeUnit)
	}
	return fmt.Sprintf("%d %s %d %s", large, largeUnit, small, smallUnit)
}

// since returns the time that has passed since t, or "" if t is zero.
func (v view) since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return duration(v.Now.Sub(t))
}

// until returns the time that is left until t.
func (v view) until(t time.Time) string { return duration(t.Sub(v.Now)) }

// clock returns a time in UTC, with its date unless that is today, or "" if t is zero.
func (v view) clock(t time.Time) string {
	t, now := t.UTC(), v.Now.UTC()
	switch {
	case t.IsZero():
		return ""
	case t.Year() != now.Year():
		return t.Format("2 Jan 2006, 15:04")
	case t.YearDay() != now.YearDay():
		return t.Format("2 Jan, 15:04")
	}
	return t.Format(time.TimeOnly)
}
