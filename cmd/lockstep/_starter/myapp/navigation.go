package main

import (
	"context"
	"net/http"
	"strings"
)

// menuItem is the link to a feature in the sidebar.
type menuItem struct {
	label string
	path  string
	icon  string                      // a name in internal/ui/icon.templ
	may   func(context.Context) error // an error hides the item, but only rules protect its pages; nil shows it to all users

	pathFor func(context.Context) string // replaces path if that depends on the request; "" hides the item
	isExact bool                         // the pages below the path belong to other items
}

// navigation is what the sidebar needs to know of a request.
type navigation struct {
	features []feature
	path     string
}

type navigationKey struct{}

func (a *app) provideNavigation(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx := context.WithValue(r.Context(), navigationKey{}, navigation{features: a.features, path: r.URL.Path})
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

func navigationOf(ctx context.Context) navigation {
	n, _ := ctx.Value(navigationKey{}).(navigation)
	return n
}

// items returns the items that the user sees.
func (n navigation) items(ctx context.Context) []menuItem {
	var items []menuItem
	for _, f := range n.features {
		if f.menu.pathFor != nil {
			f.menu.path = f.menu.pathFor(ctx)
		}
		if f.menu.path != "" && (f.menu.may == nil || f.menu.may(ctx) == nil) {
			items = append(items, f.menu)
		}
	}
	return items
}

// isAt reports whether the request is for the page of an item, or for one below it.
func (n navigation) isAt(item menuItem) bool {
	return n.path == item.path || !item.isExact && strings.HasPrefix(n.path, item.path+"/")
}
