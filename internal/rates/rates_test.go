package rates

import (
	"slices"
	"testing"
	"time"
	"unsafe"
)

var noon = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

func everything(Key) bool { return true }

func TestCounterKeepsOneHour(t *testing.T) {
	var set Set
	c := set.Counter(Key{Kind: Turns})
	for second := range 2 * 3600 {
		c.Observe(noon.Add(time.Duration(second)*time.Second), Outcome{Failed: second < 3600, Rejected: second%2 == 0, Bytes: 7})
	}
	s := set.Series(noon.Add(2*time.Hour - time.Second))[0]
	if s.Count() != 3600 || s.PerSecond() != 1 || s.Failed != 0 || s.Rejected != 1800 || s.MeanBytes() != 7 {
		t.Errorf("after two hours with one event a second: %+v", s)
	}
	if left := set.Series(noon.Add(3 * time.Hour)); len(left) != 0 {
		t.Errorf("an hour after the last event: %+v", left)
	}
	if size := unsafe.Sizeof(*c); size > 2140 {
		t.Errorf("a counter has %d bytes", size)
	}
}

func TestSumAlignsMinutes(t *testing.T) {
	minute := noon.Unix() / 60
	sum := Sum(noon, []Series{
		{Minute: minute, Minutes: []int64{1, 2}},
		{Minute: minute - 1, Minutes: []int64{10, 20}},
		{Minute: minute + 1, Minutes: []int64{100}},
		{Minute: minute - Minutes, Minutes: []int64{1000}, Took: make([]int64, 2*buckets)},
	}, everything)
	if got := trimZeros(sum.Minutes); !slices.Equal(got, []int64{101, 12, 20}) {
		t.Errorf("got %v", got)
	}
}

func TestQuantileIsInTheBucketOfTheTrueValue(t *testing.T) {
	for slow := 50 * time.Microsecond; slow < 15*time.Minute; slow += slow / 7 {
		var c Counter
		for range 97 {
			c.Observe(noon, Outcome{})
		}
		for range 3 {
			c.Observe(noon, Outcome{Took: slow})
		}
		s := c.series(noon)
		if p95, p99 := s.Quantile(0.95), s.Quantile(0.99); p95 > unit || p99 < slow*2/3 || p99 > slow*3/2 {
			t.Errorf("3 %% took %v: p95 is %v, p99 is %v", slow, p95, p99)
		}
	}
}

// BenchmarkCountAsk measures all that counting adds to an Ask: one accepted message and one turn.
func BenchmarkCountAsk(b *testing.B) {
	var set Set
	began := time.Now()
	b.ReportAllocs()
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			set.Counter(Key{Kind: Accepted}).Add(time.Now(), 1)
			took := time.Since(began)
			set.Counter(Key{Kind: Turns, Name: "cart"}).Observe(began.Add(took), Outcome{Took: took})
		}
	})
}
