package webtest_test

import (
	"net/http"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/counter"
)

// A Page uses the keys of forms as the browser client does.
func TestFormKeepsItsKeyUntilTheActorHasAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, err := web.New(runtimetest.Open(t, counter.Counters), web.Config{})
		if err != nil {
			t.Fatal(err)
		}
		var keys []string
		statuses := []int{503, 429, 200, 429, 200}
		mux := http.NewServeMux()
		mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte(`<script type="module" src="/lockstep/static/0/lockstep.js"></script>` +
				`<form data-ls-form="F" data-ls-record="F." method="post" action="/act"><button>Go</button></form>`))
		})
		mux.HandleFunc("POST /act", func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(statuses[len(keys)])
			keys = append(keys, r.FormValue("_ls_key"))
			_, _ = w.Write([]byte(`{"next":"/"}`))
		})
		p := webtest.Serve(t, live, mux).Visitor().Get("/")
		for range 4 {
			p.Submit("form", nil)
		}
		if len(keys) != 5 || keys[1] != keys[0] || keys[2] != keys[0] || keys[3] == keys[0] || keys[4] == keys[3] {
			t.Errorf("the keys are %q, want one for the first three tries, and then new ones", keys)
		}
	})
}
