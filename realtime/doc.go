// Package realtime has what an application needs to configure the connections of open pages. Most use [Middleware] to read the user again
// before each check of the rules, [NewLookup] to make those checks cheap, and [ClientAddress] or [AddressBehind] to find a visitor's address
// behind a proxy:
//
//	live, err := web.New(rt, web.Config{
//		Subscribe: []realtime.Middleware{reloadUser},
//		Address:   realtime.AddressBehind(proxies...),
//	})
//
// The connections belong to the hub, which web.New creates. It holds a WebSocket or a long poll for each page, and pushes the HTML that
// each commit changes. It reports to [Metrics], with the names that begin with Gauge, Count and Closed.
//
// The hub calls middleware, rules and components concurrently, but for one page one at a time. They get a context that ends after ten
// seconds. A middleware or a rule that fails or panics refuses the subscription. The guide is docs/guide/access.md.
package realtime
