// Package human writes numbers and times for operators, alike in the dashboard and in the sentences of package runtime.
package human

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Integer is a type that Number accepts.
type Integer interface {
	~int | ~int32 | ~int64 | ~uint32 | ~uint64
}

// Number returns an integer exactly, like "1,187".
func Number[N Integer](n N) string {
	text := fmt.Sprintf("%d", n)
	for at := len(text) - 3; at > 0 && text[at-1] != '-'; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}

// Plural returns the word that follows a number.
func Plural[N Integer](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Decimal returns a measured value, such as a rate, with one decimal below 10.
func Decimal(x float64) string {
	switch {
	case x > 0 && x < 0.05:
		return "<0.1"
	case x < 10:
		return strings.TrimSuffix(strconv.FormatFloat(x, 'f', 1, 64), ".0")
	}
	return Number(int64(math.Round(x)))
}

// Duration returns a time span like "0.4 ms", "48 s" or "2 min 10 s". A negative one counts as zero.
func Duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d <= 0:
		return "0 s"
	case d < time.Second:
		return Decimal(d.Seconds()*1000) + " ms"
	case d < time.Minute:
		return Decimal(d.Seconds()) + " s"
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

// Clock returns a time in UTC, with its date unless that is today, or "" if t is zero.
func Clock(t, now time.Time) string {
	t, now = t.UTC(), now.UTC()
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

// pseudoVersion matches what precedes the revision in the version that Go gives to a commit without a tag.
var pseudoVersion = regexp.MustCompile(`^v.*\d{14}-`)

// Build returns the short name of a build: its tag, or its revision.
func Build(version string) string { return pseudoVersion.ReplaceAllString(version, "") }
