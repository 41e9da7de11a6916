package mistake

import "strings"

// NotMounted is the text for an application that does not serve the client. Package web and the proxy of "lockstep dev" both notice that.
const NotMounted = "pages get no updates, because the router does not serve Lockstep's script: " +
	"call live.Mount(router), or below a prefix, mount live.Handler() and set web.Config.BasePath"

// IsNotMounted reports whether the answer to a request for the client's script shows that the router lacks its route. A route for all
// paths answers with a page.
func IsNotMounted(status int, contentType string) bool {
	return status == 404 || status == 200 && strings.HasPrefix(contentType, "text/html")
}
