package mistake

import "testing"

func TestFirstOwnCallSkipsGoLockstepAndDependencies(t *testing.T) {
	var (
		standard   = "net/http.(*Client).Do\n\t/usr/lib/go/src/net/http/client.go:587\n"
		dependency = "example.com/smtp.Dial\n\t/go/pkg/mod/example.com/smtp@v1.0.0/dial.go:7\n"
		library    = "github.com/lockstep-go/lockstep/actors.runIsolated\n\t" + libraryRoot + "actors/definition.go:270\n"
		own        = "main.(*app).sendMail\n\tC:/shop/mail.go:12\n"
	)
	for stack, want := range map[string]string{
		standard + dependency + library + own + library: "main.(*app).sendMail (mail.go:12)",
		standard + dependency + library:                 "smtp.Dial (dial.go:7)",
		standard + library + own[:len(own)-2]:           "",
		"":                                              "",
	} {
		if got := FirstOwnCall(stack); got != want {
			t.Errorf("got %q, want %q for:\n%s", got, want, stack)
		}
	}
}
