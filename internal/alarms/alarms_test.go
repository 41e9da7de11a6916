package alarms_test

import (
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/alarms"
)

func TestEachAlarmRingsOnceAtItsEarliestTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		want := map[int]time.Time{}
		q := alarms.New(func(due []int) {
			mu.Lock()
			defer mu.Unlock()
			for _, item := range due {
				if !want[item].Equal(time.Now()) {
					t.Errorf("item %d rings at %v, want %v", item, time.Now(), want[item])
				}
				delete(want, item)
			}
		})
		all, random := make([]alarms.Alarm[int], 20), rand.New(rand.NewPCG(1, 2))
		for range 2000 {
			mu.Lock()
			item, at := random.IntN(len(all)), time.Now().Add(time.Duration(1+random.IntN(30))*time.Second)
			if random.IntN(4) == 0 {
				q.Cancel(&all[item])
				delete(want, item)
			} else if q.Set(&all[item], item, at); want[item].IsZero() || at.Before(want[item]) {
				want[item] = at
			}
			mu.Unlock()
			time.Sleep(time.Duration(random.IntN(3)) * time.Second)
			synctest.Wait()
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if len(want) > 0 {
			t.Errorf("%d alarms have not rung", len(want))
		}
	})
}
