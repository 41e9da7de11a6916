// Package existing holds the code of the pages in docs/integrations: Lockstep beside the routers, middleware, templates and SQL
// libraries that applications already have. It is a module of its own, so that none of them enters the library's go.mod.
package existing
