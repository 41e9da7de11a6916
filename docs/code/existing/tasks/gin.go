package main

import (
	"context"
	"net/http"

	"github.com/gin-gonic/gin"
)

// wrap is gin.WrapH with the path's parameters and the values of c.Set.
func wrap(h http.Handler) gin.HandlerFunc {
	return func(c *gin.Context) {
		ctx := c.Request.Context()
		for key, value := range c.Keys {
			ctx = context.WithValue(ctx, key, value)
		}
		r := c.Request.WithContext(ctx)
		r.Pattern = c.FullPath() // names the route in Lockstep's log and dashboard
		for _, p := range c.Params {
			r.SetPathValue(p.Key, p.Value)
		}
		h.ServeHTTP(c.Writer, r)
	}
}

// userOf returns what the application's middleware has stored with c.Set("user", name), or "".
func userOf(ctx context.Context) string {
	name, _ := ctx.Value("user").(string)
	return name
}
