//go:build unix

package crash

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// startRecorder is a store that writes the effects that it claims from a queue to the history.
//
// For the rate of a queue (F25), an effect starts when it is claimed. The times of executors prove nothing, because processes that were stopped
// after their claims may continue together. So a record has the database's time before and after the claim. A stop only widens that interval,
// and a kill only loses records. Neither can make a correct queue look too fast.
type startRecorder struct {
	store.Store
	history *history
}

func (s startRecorder) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	from, fromErr := s.Now(ctx)
	if err := s.Store.ClaimQueue(ctx, q); err != nil || len(q.Claimed) == 0 {
		return err
	}
	until, untilErr := s.Now(ctx)
	if fromErr != nil || untilErr != nil {
		return nil // the claim has succeeded, and only its records are lost
	}
	var records []record
	for _, e := range q.Claimed {
		records = append(records, record{Kind: startLine, Partition: e.Partition, From: from.UnixMicro(), Until: until.UnixMicro()})
	}
	if err := s.history.write(records...); err != nil {
		panic(err)
	}
	return nil
}

// checkRates checks that payments started no faster than bank allows, in total and in each partition (F25).
func (in *inventory) checkRates(all []record) {
	var total []record
	partitions := map[string][]record{}
	for _, r := range all {
		if r.Kind == startLine {
			total, partitions[r.Partition] = append(total, r), append(partitions[r.Partition], r)
		}
	}
	in.checkRate("the queue", bank.Total, total)
	for name, starts := range partitions {
		in.checkRate("partition "+name, bank.PerPartition, starts)
	}
}

// checkRate checks each window w from the beginning of one claim to the end of another. At most Burst + Rate·w/Per effects may have claims that
// lie completely in it. It reports only the first window with more.
func (in *inventory) checkRate(what string, limit untyped.Limit, starts []record) {
	slices.SortFunc(starts, func(a, b record) int { return cmp.Compare(a.Until, b.Until) })
	for _, first := range starts {
		n := 0
		for _, last := range starts {
			if last.From < first.From {
				continue
			}
			n++
			window := time.Duration(last.Until-first.From) * time.Microsecond
			if allowed := limit.Burst + int(time.Duration(limit.Rate)*window/limit.Per); n > allowed {
				in.add("%s started %d effects within %v, its rate allows %d", what, n, window, allowed)
				return
			}
		}
	}
}
