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

func TestAlarmsOfFarTimesRingAtOnceOrNever(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rung := make(chan string, 2)
		q := alarms.New(func(due []string) {
			for _, item := range due {
				rung <- item
			}
		})
		time.Sleep(time.Hour)
		q.Set(new(alarms.Alarm[string]), "future", time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC))
		q.Set(new(alarms.Alarm[string]), "past", time.Time{})
		time.Sleep(time.Hour)
		if len(rung) != 1 || <-rung != "past" {
			t.Error("want only the alarm of the past")
		}
	})
}
