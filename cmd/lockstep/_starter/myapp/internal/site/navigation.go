package site

import (
	"cmp"
	"context"
	"net/http"
	"slices"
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

	order       int  // items with a lower one come first; it is negative for those of a team
	followsTeam bool // navigation.items sets it for the first item after those of a team
}

// MenuLink returns the Menu of a feature. The icon is a name in internal/ui/icon.templ. An error of may hides the item, but only rules
// protect its pages. If may is nil, all users see it.
func MenuLink(label, path, icon string, may func(context.Context) error) menuItem {
	return menuItem{label: label, path: path, icon: icon, may: may}
}

// navigation is what the sidebar needs to know of a request.
type navigation struct {
	features []Feature
	path     string
}

type navigationKey struct{}

func (a *App) provideNavigation(next http.Handler) http.Handler {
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
		if f.Menu.pathFor != nil {
			f.Menu.path = f.Menu.pathFor(ctx)
		}
		if f.Menu.path != "" && (f.Menu.may == nil || f.Menu.may(ctx) == nil) {
			items = append(items, f.Menu)
		}
	}
	slices.SortStableFunc(items, func(a, b menuItem) int { return cmp.Compare(a.order, b.order) })
	if i := slices.IndexFunc(items, func(item menuItem) bool { return item.order >= 0 }); i > 0 {
		items[i].followsTeam = true
	}
	return items
}

// isAt reports whether the request is for the page of an item, or for one below it.
func (n navigation) isAt(item menuItem) bool {
	return n.path == item.path || !item.isExact && strings.HasPrefix(n.path, item.path+"/")
}
