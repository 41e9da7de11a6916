package livequery_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/realtime/wire"
	"github.com/lockstep-go/lockstep/views"
)

// browserPolls returns a function that polls for a page as the browser's client does, with names, and returns the answer.
func browserPolls(t *testing.T, a *app, path string) func() string {
	client := a.Visitor().Client()
	response, err := client.Get(a.URL(path))
	must(t, err)
	page, err := io.ReadAll(response.Body)
	must(t, err)
	response.Body.Close()
	tokens, versions, n := regexp.MustCompile(`data-ls-scope="([^"]+)"`).FindAllSubmatch(page, -1), map[string]string{}, 0
	return func() string {
		var scopes []any
		for i, token := range tokens {
			scopes = append(scopes, map[string]string{"s": fmt.Sprint("s", i), "token": string(token[1]), "v": versions[fmt.Sprint("s", i)]})
		}
		n++
		body, err := json.Marshal(map[string]any{
			"protocol": []string{wire.Subprotocol}, "wait": 15000, "name": fmt.Sprint(n), "after": fmt.Sprint(n - 1),
			"commands": []any{map[string]any{"t": "sub", "n": 1, "lists": true, "diffs": true, "items": true, "scopes": scopes}},
		})
		must(t, err)
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, a.URL("/lockstep/poll"), bytes.NewReader(body))
		must(t, err)
		request.Header = http.Header{"Content-Type": {"application/json"}, "Origin": {strings.TrimSuffix(a.URL("/"), "/")}}
		response, err := client.Do(request)
		must(t, err)
		defer response.Body.Close()
		answer, err := io.ReadAll(response.Body)
		must(t, err)
		must(t, json.Unmarshal(answer, &struct{ Versions *map[string]string }{&versions}))
		return string(answer)
	}
}

func TestN6_LazyPartThatIsAnsweredAsItsPollEndsIsNotLost(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		r := newReport()
		own := views.Component1("own", tallied, func(n int) templ.Component {
			time.Sleep(time.Duration(n-1) * 3 * time.Second) // the page is busy when the read of the report ends
			return paragraph(fmt.Sprint("own ", n))
		}).PerViewer()
		a := db.start(r.Query, tallies)
		must(t, countOne.Ask(t.Context(), a.rt, tallies.Ref("t")))
		poll := browserPolls(t, a, a.route(lazy(r.With(1), r.text), object(tallies.Ref("t"), templ.Join(views.Value(tallied), own))))
		if got := poll() + poll(); !strings.Contains(got, "report open") {
			t.Fatal("the report has not arrived")
		}
		pass(20 * time.Second) // the engine drops its result, and the hub still remembers the poll
		db.exec("UPDATE orders SET status = 'paid'")
		time.AfterFunc(time.Second, func() { _ = countOne.Ask(t.Context(), a.rt, tallies.Ref("t")) }) // the answers show whether it arrives
		if got := poll() + poll() + poll() + poll(); !strings.Contains(got, "paid") {
			t.Errorf("no poll has brought the new status: %s", got)
		}
	})
}
