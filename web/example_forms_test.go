package web_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type Credentials struct {
	Name     string `json:"name"`
	Password string `json:"password"`
}

var SignInForm = views.DefineForm[Credentials]("sign_in") // in a template: @SignInForm.Form("/sign-in") { … }

// withExampleLive calls a function with a Live on an empty database.
func withExampleLive(use func(*web.Live)) {
	db, err := sqlite.Open(context.Background(), ":memory:")
	if err != nil {
		panic(err)
	}
	defer func() { _ = db.Close() }()
	rt, err := runtime.Open(context.Background(), db, runtime.Config{Policy: actors.InsecureAllowAll()})
	if err != nil {
		panic(err)
	}
	defer func() { _ = rt.Close() }()
	live, err := web.New(rt, web.Config{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		panic(err)
	}
	use(live)
}

// sendExample sends a body as the site's own page does.
func sendExample(h http.Handler, contentType, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest("POST", "https://app.example/sign-in", strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Origin", "https://app.example")
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

func signInAda(_ http.ResponseWriter, _ *http.Request, in Credentials) (string, error) {
	if in != (Credentials{"ada", "correct horse"}) {
		return "", actors.RejectField("password", "wrong_password", "The name or the password is wrong.")
	}
	return in.Name, nil // a program would set its session cookie here
}

func ExampleHandle() {
	withExampleLive(func(live *web.Live) {
		// No page shows the form here, so Editable names the fields that a request may set.
		signIn := web.Handle(live, SignInForm, signInAda, web.Answer{Next: "/", Editable: []string{"name", "password"}})

		fmt.Print(sendExample(signIn, "application/json", `{"name":"ada","password":"correct horse"}`).Body)
		fmt.Println(sendExample(signIn, "application/json", `{"name":"ada","password":"guess"}`).Code)
	})
	// Output:
	// {"result":"ada"}
	// 422
}

func ExampleAnswer_flash() {
	withExampleLive(func(live *web.Live) {
		signIn := web.Handle(live, SignInForm, signInAda, web.Answer{Next: "/", Flash: "Welcome back.", Editable: []string{"name", "password"}})

		answer := sendExample(signIn, "application/x-www-form-urlencoded", "name=ada&password=correct+horse")
		next := httptest.NewRequest("GET", answer.Header().Get("Location"), nil)
		next.AddCookie(answer.Result().Cookies()[0])
		page := httptest.NewRecorder()
		live.Render(page, next, http.StatusOK, views.Flash()) // in a layout: @views.Flash()
		fmt.Println(page.Body)
	})
	// Output: <div role="status" data-ls-flash><p>Welcome back.</p></div>
}

func ExampleCheckWith() {
	withExampleLive(func(live *web.Live) {
		nameIsKnown := web.CheckWith(func(_ *http.Request, in Credentials, p *actors.Problems) error {
			p.Check("name", in.Name == "ada", "unknown", "There is no such member.") // a program would ask its database
			return nil
		})
		signIn := web.Handle(live, SignInForm, signInAda, web.Answer{Next: "/", Check: nameIsKnown})

		// A form with views.FormValidates sends this while the user types.
		fmt.Print(sendExample(signIn, "application/x-lockstep-check", "name=adda").Body)
	})
	// Output: {"fields":[{"field":"name","code":"unknown","message":"There is no such member."}]}
}
