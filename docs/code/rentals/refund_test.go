package rentals

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

// requested returns a runtime with a refund that waits for its approval.
func requested(t *testing.T) (*runtimetest.Runtime, actors.Ref[Refund]) {
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{Refunds}, Policy: actors.InsecureAllowAll(), SingleOwner: true})
	refund := Refunds.Ref("ride-17")
	_, err := Pay.Ask(t.Context(), rt, refund, Request{Customer: ada, Cents: 2500})
	check(t, err)
	return rt, refund
}

// booked returns a runtime with a refund that waits for its transfer.
func booked(t *testing.T) (*runtimetest.Runtime, actors.Ref[Refund]) {
	rt, refund := requested(t)
	err := Decide.Ask(t.Context(), rt, refund, "approved")
	check(t, err)
	runtimetest.Staged(rt, Book).One(t).Succeed(actors.None{})
	return rt, refund
}

func TestApprovedRefundIsPaid(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, refund := booked(t)
		runtimetest.Staged(rt, Transfer).One(t).Succeed("receipt 1")
		if receipt, err := Pay.Result(t.Context(), rt, refund); receipt != "receipt 1" || err != nil {
			t.Errorf("the result is %q, %v", receipt, err)
		}
	})
}

func TestRefundWithoutADecisionIsDeclined(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, refund := requested(t)
		rt.Advance(t, 72*time.Hour)
		if got := runtimetest.Snapshot(t, rt, refund).Status; got != "declined" {
			t.Errorf("the status is %q", got)
		}
	})
}

func TestFailedTransferVoidsTheEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, refund := booked(t)
		runtimetest.Staged(rt, Transfer).One(t).Fail(actors.Reject("closed", "The account is closed."))
		runtimetest.Staged(rt, Void).One(t).Succeed(actors.None{})
		_, err := Pay.Result(t.Context(), rt, refund)
		if rejected, ok := errors.AsType[*actors.Rejected](err); !ok || rejected.Code != "closed" {
			t.Errorf("the run ended with %v", err)
		}
	})
}
