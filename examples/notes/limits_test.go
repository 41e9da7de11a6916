package main

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

func TestANameHasUpTo100Characters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, page := openBoard(openSite(t), strings.Repeat("ö", 101))
		page.WaitText("[data-ls-error=name]", "A name has 1 to 100 characters. Yours has 101.")
		page.Submit("form", url.Values{"name": {strings.Repeat("ö", 100)}})
		page.Wait(writeForm)
	})
}

func TestLargeSignInsAreRefusedWithoutReadingThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, err := web.New(runtimetest.OpenConfig(t, runtime.Config{Policy: policy}), webConfig)
		if err != nil {
			t.Fatal(err)
		}
		large := strings.Repeat("a", 1<<20)
		const multipart, part = "multipart/form-data; boundary=b", "--b\r\nContent-Disposition: form-data; name=more"
		for _, c := range []struct {
			kind, text string
			status     int
			reason     string
		}{
			{"application/x-www-form-urlencoded", "name=ada&more=" + large, 413, "A form has at most 64 KiB."},
			{multipart, part + "\r\n\r\n" + large + "\r\n--b--\r\n", 413, "A form has at most 64 KiB."},
			{multipart, part + "; filename=f\r\n\r\n" + large + "\r\n--b--\r\n", 422, "is a file, which this form does not accept."},
		} {
			body, answer := strings.NewReader(c.text), httptest.NewRecorder()
			r := httptest.NewRequest(http.MethodPost, "/sign-in", body)
			r.Header.Set("Content-Type", c.kind)
			r.Header.Set("Origin", "http://"+r.Host)
			routes(live).ServeHTTP(answer, r)
			if answer.Code != c.status || !strings.Contains(answer.Body.String(), c.reason) || body.Len() == 0 {
				t.Errorf("%s: status %d with %d bytes unread, want %d, %q and an unread rest", c.kind, answer.Code, body.Len(), c.status, c.reason)
			}
		}
	})
}
