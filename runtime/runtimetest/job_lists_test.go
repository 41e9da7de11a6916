package runtimetest_test

import (
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestAllStagedJobsOfSeveralListsWaitForTheirAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail := actors.Job[int]("mail")
		rt := runtimetest.Open(t, mail)
		for _, n := range []int{actors.MaxJobs, 1} {
			if err := mail.EnqueueMany(t.Context(), rt, make([]int, n)); err != nil {
				t.Fatal(err)
			}
		}
		if got := len(runtimetest.StagedJobs(rt, mail).All(t)); got != actors.MaxJobs+1 {
			t.Errorf("%d jobs wait, want %d", got, actors.MaxJobs+1)
		}
	})
}
