package rates

import (
	"slices"
	"time"
)

// Series is what a counter has counted, or the sum of several counters.
type Series struct {
	Key
	Recent  int64   `json:"recent,omitempty"` // events in the last ten seconds
	Minute  int64   `json:"minute"`           // of Minutes[0], since 1970
	Minutes []int64 `json:"minutes"`          // events, newest first

	// The outcomes of the last 50 to 60 minutes.
	Rejected int64   `json:"rejected,omitempty"`
	Failed   int64   `json:"failed,omitempty"`
	Bytes    int64   `json:"bytes,omitempty"`
	Took     []int64 `json:"took,omitempty"` // histogram

	Latest []time.Duration `json:"latest,omitempty"` // of the last few events of each counter
}

// Sum adds the series whose key matches, for the hour before now. It accepts series with any content.
func Sum(now time.Time, list []Series, match func(Key) bool) Series {
	sum := Series{Minute: now.Unix() / 60, Minutes: make([]int64, Minutes), Took: make([]int64, buckets)}
	for _, s := range list {
		if !match(s.Key) {
			continue
		}
		sum.Recent += s.Recent
		sum.Rejected += s.Rejected
		sum.Failed += s.Failed
		sum.Bytes += s.Bytes
		sum.Latest = append(sum.Latest, s.Latest...)
		for i, n := range s.Minutes {
			if age := max(sum.Minute-s.Minute+int64(i), 0); age < Minutes { // the clock of another process may be ahead
				sum.Minutes[age] += n
			}
		}
		for i, n := range s.Took {
			sum.Took[min(i, buckets-1)] += n
		}
	}
	return sum
}

// PerSecond returns the rate of the last ten seconds.
func (s Series) PerSecond() float64 { return float64(s.Recent) / recentSeconds }

// Count returns the number of events.
func (s Series) Count() int64 { return total(s.Minutes) }

// MeanBytes returns the average size of the events that did not fail.
func (s Series) MeanBytes() int64 { return s.Bytes / max(total(s.Took)-s.Failed, 1) }

// LatestMedian returns how long the last few events took, or 0. Unlike a quantile of the hour, it shows at once that events have become slow.
func (s Series) LatestMedian() time.Duration {
	if len(s.Latest) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(s.Latest))[len(s.Latest)/2]
}

// Quantile estimates the duration that a share q of the events did not exceed. It is 0 if no outcome was recorded.
func (s Series) Quantile(q float64) time.Duration {
	rank := q * float64(total(s.Took))
	for i, n := range s.Took {
		if n > 0 && rank <= float64(n) {
			width := bucketStart(i+1) - bucketStart(i)
			return (bucketStart(i) + time.Duration(rank/float64(n)*float64(width))).Round(time.Microsecond)
		}
		rank -= float64(n)
	}
	return 0
}

func total(list []int64) (sum int64) {
	for _, n := range list {
		sum += n
	}
	return sum
}
