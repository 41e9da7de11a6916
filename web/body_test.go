package web_test

import (
	"io"
	"net/http"
	"net/url"
	"testing"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

// echoMemo returns a handler whose result is the body of a memo, and what the application reads with FormValue.
func echoMemo(t *testing.T) http.Handler {
	echo := func(_ http.ResponseWriter, r *http.Request, in memoInput) (string, error) {
		return in.Body + "|" + r.FormValue("body") + "|" + r.FormValue("tab"), nil
	}
	return web.Handle(newLive(t, runtimetest.Open(t, tills).Runtime), addMemo, echo, memoStays)
}

var wantsJSON = header{"Accept": "application/json"}

func TestS17_QueryOfTheAddressDoesNotMakeAFormUnreadable(t *testing.T) {
	s := &ticketSite{t: t, Handler: echoMemo(t)}
	values := url.Values{"body": {"a;b"}}
	for _, query := range []string{"a=b;c", "a=50%", "a=%zz", "body=other"} {
		path := "/?" + query + "&tab=2"
		wantAnswer(t, query, s.send(path, values, wantsJSON), 200, `"a;b|a;b|2"`)
		wantAnswer(t, query+" with multipart", s.sendFile(path, values, "", wantsJSON), 200, `"a;b|a;b|2"`)
		wantAnswer(t, query+" in a validation", s.sendKind("validation", path, values, asScript), 200, `"fields":[]`)
	}
}

func TestS17_DeclaredCharsetIsDecoded(t *testing.T) {
	h := echoMemo(t)
	const form, part = "application/x-www-form-urlencoded", "--b\r\nContent-Disposition: form-data; name=body\r\n"
	for _, tc := range []struct{ contentType, body, want string }{
		{form + "; charset=ISO-8859-1", "body=Gr%FC%DFe+%80", "Grüße €"},
		{form + `;charset="latin1"`, "body=Gr\xfc\xdfe", "Grüße"},
		{form + "; charset=utf8", "body=Gr%C3%BC%C3%9Fe", "Grüße"},
		{form + "; charset=ISO-8859-1", "body=Hello", "Hello"},
		{form + "; charset=Shift_JIS", "body=%8E%52%93%63", "山田"},
		{"multipart/form-data; boundary=b; charset=ISO-8859-1", part + "Content-Type: text/plain; charset=UTF-8\r\n\r\nGrüße\r\n--b--", "Grüße"},
		{form + "; charset=GBK", "body=%C5%AE", "女"}, // also valid UTF-8
		{"multipart/form-data; boundary=b", part + "Content-Type: text/plain; charset=UTF-16LE\r\n\r\nH\x00i\x00\r\n--b--", "Hi"},
		{form + "; charset=iso-8859-15", "body=%A4", "€"},
		{form + "; charset=windows-1251", "body=%E4%E0", "да"},
		{"application/json; charset=ISO-8859-1", "{\"body\":\"Gr\xfc\xdfe\"}", "Grüße"},
		{"multipart/form-data; boundary=b; charset=ISO-8859-1", part + "\r\nGr\xfc\xdfe\r\n--b--", "Grüße"},
		{"multipart/form-data; boundary=b", part + "Content-Type: text/plain; charset=ISO-8859-1\r\n\r\nGr\xfc\xdfe\r\n--b--", "Grüße"},
	} {
		wantAnswer(t, tc.contentType, post(t, h, "/", tc.body, with(wantsJSON, "Content-Type", tc.contentType)), 200, `"`+tc.want+"|")
	}
	wantAnswer(t, "no charset", post(t, h, "/", "body=Gr%FC%DFe", wantsJSON), 422, "characters that are not allowed")
}

func TestS17_WrongOrUnknownCharsetIsRefused(t *testing.T) {
	h := echoMemo(t)
	const form, part = "application/x-www-form-urlencoded", "--b\r\nContent-Disposition: form-data; name=body\r\n"
	for contentType, body := range map[string]string{
		form + "; charset=klingon":             "body=Gr%FC%DFe",
		form + "; charset=ISO-8859-1":          "body=Gr%C3%BC%C3%9Fe",
		form + "; charset=Shift_JIS":           "body=Gr%FC",
		"application/json; charset=klingon":    `{"body":"x"}`,
		"application/json; charset=ISO-8859-1": `{"body":"Grüße"}`,
		"multipart/form-data; boundary=b":      part + "Content-Type: text/plain; charset=US-ASCII\r\n\r\nGrüße\r\n--b--",
	} {
		wantAnswer(t, contentType, post(t, h, "/", body, with(wantsJSON, "Content-Type", contentType)), 415, "send it in UTF-8")
	}
	notUTF8 := post(t, h, "/", "{\"body\":\"Gr\xfc\xdfe\"}", with(wantsJSON, "Content-Type", "application/json; charset=UTF-8"))
	wantAnswer(t, "JSON that is not UTF-8", notUTF8, 422, "not valid UTF-8")
}

func TestBodyThatAMiddlewareHasReadIsNoEmptyForm(t *testing.T) {
	h := echoMemo(t)
	after := func(read func(*http.Request)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			read(r)
			h.ServeHTTP(w, r)
		}
	}
	wantAnswer(t, "parsed", post(t, after(func(r *http.Request) { _ = r.ParseForm() }), "/?a=50%", "body=x", wantsJSON), 200, `"x|x|"`)
	wantAnswer(t, "dropped", post(t, after(func(r *http.Request) { _, _ = io.ReadAll(r.Body) }), "/", "body=x", wantsJSON), 400, "malformed")
}
