package neighbors

import (
	"context"
	"net/http"
	"net/url"

	"github.com/labstack/echo/v4"
)

// wrapEcho is echo.WrapHandler with the path's parameters and the user.
// Echo cannot list the values of c.Set, so name each one.
func wrapEcho(h http.Handler) echo.HandlerFunc {
	return func(c echo.Context) error {
		ctx := context.WithValue(c.Request().Context(), userKey{}, c.Get("user"))
		r := c.Request().WithContext(ctx)
		r.Pattern = c.Path()
		for _, name := range c.ParamNames() {
			value := c.Param(name)
			if r.URL.RawPath != "" { // Echo has matched the escaped path
				value, _ = url.PathUnescape(value) // net/http has refused wrong escapes
			}
			r.SetPathValue(name, value)
		}
		h.ServeHTTP(c.Response(), r)
		return nil
	}
}
