package web_test

import (
	"crypto/rand"
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

// checkResult requires that Handle, Write and Action give a result to Answer.NextFor unchanged, and to a program as wantJSON.
func checkResult[Out any](t *testing.T, rows *web.Live, result Out, wantJSON string) {
	t.Helper()
	type state struct{}
	typ := actors.Define("results", func() state { return state{} })
	message := actors.Message[memoInput, Out](typ, "result")
	message.Handle(func(*state, *actors.Turn[state], memoInput) (Out, error) { return result, nil })
	live := newLive(t, runtimetest.Open(t, typ).Runtime)

	var got []any
	answer := web.Answer{Editable: []string{"body"}, NextFor: func(_ *http.Request, result any) string {
		got = append(got, result)
		return "/"
	}}
	for name, handler := range map[string]http.HandlerFunc{
		"Handle": web.Handle(live, addMemo, func(http.ResponseWriter, *http.Request, memoInput) (Out, error) { return result, nil }, answer),
		"Write":  web.Write(rows, addMemo, func(*http.Request, *sql.Tx, memoInput) (Out, error) { return result, nil }, answer),
		"Action": web.Action(live, message, web.To(typ.Ref("a")), answer),
	} {
		t.Run(fmt.Sprintf("%s/%v", name, reflect.TypeFor[Out]()), func(t *testing.T) {
			wantMemoAnswer(t, handler, memoRequest("/a", t.Name(), "text"), http.StatusOK, wantJSON)

			got = nil
			submit := httptest.NewRequest("POST", "/a", strings.NewReader("body=text&_ls_key="+rand.Text()))
			submit.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "Origin": {"http://example.com"}}
			wantMemoAnswer(t, handler, submit, http.StatusSeeOther, "")
			if !reflect.DeepEqual(got, []any{result}) {
				t.Errorf("NextFor got %#v, want %#v", got, result)
			}
		})
	}
}

func TestResultsCanBePointersAndInterfaces(t *testing.T) {
	rows := openMemoDatabase(t, "sqlite", false).process(t).live(t, memoKeyOld)
	checkResult(t, rows, new(7), `{"result":7}`)
	checkResult[*string](t, rows, nil, `{"result":null}`)
	checkResult[any](t, rows, "a", `{"result":"a"}`)
	checkResult[fmt.Stringer](t, rows, nil, `{"result":null}`)
}
