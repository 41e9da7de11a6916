package wire_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/wire"
)

func TestPageTooLargeHasTheSizeOfTheToken(t *testing.T) {
	s, err := wire.NewSealer([][]byte{[]byte(strings.Repeat("k", wire.MinKeyBytes))}, 0)
	if err != nil {
		t.Fatal(err)
	}
	refuse := func(targets ...wire.Target) *wire.PageTooLarge {
		_, err := s.Seal(wire.Token{Targets: targets})
		e, ok := errors.AsType[*wire.PageTooLarge](err)
		if !ok {
			t.Fatalf("got %v, want a PageTooLarge", err)
		}
		return e
	}
	if e := refuse(make([]wire.Target, wire.MaxTargets+1)...); e.Targets != wire.MaxTargets+1 || e.MaxTargets != wire.MaxTargets || e.Bytes != 0 {
		t.Errorf("too many targets: got %+v", *e)
	}
	long := wire.Target{Component: "row", Params: json.RawMessage(strings.Repeat("1", wire.MaxInflated))}
	if e := refuse(long); e.Targets != 1 || e.Bytes <= wire.MaxInflated || e.MaxBytes != wire.MaxInflated {
		t.Errorf("too many bytes: got %+v", *e)
	}
}
