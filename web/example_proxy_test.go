package web_test

import (
	"fmt"
	"log"
	"net/http"

	"github.com/lockstep-go/lockstep/web"
)

// A request arrives through a CDN. A program passes os.Getenv, and sets the result as Config.Address.
func ExampleClientAddress() {
	env := map[string]string{"TRUSTED_PROXIES": "198.51.100.0/24 2001:db8:cd::/48"}
	address, err := web.ClientAddress(func(name string) string { return env[name] })
	if err != nil {
		log.Fatal(err)
	}
	r := &http.Request{RemoteAddr: "198.51.100.3:4711", Header: http.Header{"X-Forwarded-For": {"203.0.113.7"}}}
	fmt.Println(address(r))
	// Output: 203.0.113.7
}
