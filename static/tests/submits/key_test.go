package submits_test

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// After a 503 the message may be stored. A refusal of the next try, for example by a rate limiter, does not change that.
func TestFormKeepsItsKeyUntilTheActorHasAnswered(t *testing.T) {
	st, h, p := formPage(t, "", func(w http.ResponseWriter, n int) {
		switch n {
		case 1:
			w.WriteHeader(http.StatusServiceUnavailable)
		case 2, 4:
			http.Error(w, "slow down", http.StatusTooManyRequests)
		default:
			next("")(w, n)
		}
	})
	p.Eval(fixture.Impatient, nil)
	for _, posts := range []int{2, 3, 4, 5} {
		p.Click("#go")
		st.Await("the submit", func() bool { return len(h.All()) == posts })
		p.WaitFor(`!document.querySelector("form[aria-busy]")`)
	}
	got := h.All()
	if got[1].Key != got[0].Key || got[2].Key != got[0].Key {
		t.Errorf("the tries of the first message are %+v, want one key", got[:3])
	}
	if got[3].Key == got[0].Key || got[4].Key == got[3].Key {
		t.Errorf("the last messages are %+v, want a new key after a success and after a certain refusal", got[2:])
	}
}
