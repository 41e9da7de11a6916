package views

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/a-h/templ"
)

// isolated returns the context for the content of a component. If viewers share the HTML, it has no values of the request. It never
// has values that a component around it added, nor what templ remembers about the page (styles and scripts that were written,
// children, a nonce): a push has none of that, and must produce the same HTML.
func isolated(ctx context.Context, f frame) context.Context {
	if request, ok := ctx.Value(requestKey{}).(context.Context); ok { // the component is inside of another one
		ctx = request
	}
	if f.shared != nil {
		return f.in(templ.InitializeContext(sharedContext{ctx, f}))
	}
	return f.in(templ.WithNonce(templ.InitializeDocumentContext(templ.ClearChildren(viewerContext{ctx, f})), ""))
}

// requestKey is the key of the context around the outermost component.
type requestKey struct{}

// valueReads are the values of the request that a component used. A value that is there on the page and missing in a push is a
// mistake that is hard to find, so it is logged, once for each component.
type valueReads struct {
	warned atomic.Bool
	onPage sync.Map // the last viewer on whose page a value was found, by the key of the value
}

// warn logs a mistake, unless it is the second one.
func (r *valueReads) warn(f frame, message string, key any) {
	if r.warned.CompareAndSwap(false, true) {
		f.page.reportMistake(message, "component", f.within.def.Name+"."+f.within.name, "key", fmt.Sprintf("%T", key))
	}
}

// sharedContext is the context of a component whose HTML viewers share. It ends with the request and hides its values.
type sharedContext struct {
	context.Context
	frame
}

func (c sharedContext) Value(key any) any {
	if key == (requestKey{}) {
		return c.Context
	}
	if !isInternal(key) && c.Context.Value(key) != nil {
		c.within.values.warn(c.frame, "a component read a value of the request and got nil, because viewers share its HTML: "+
			"make it PerViewer, or use By if the value is the same for many viewers", key)
	}
	return nil
}

// viewerContext is the context of a component that is rendered for one viewer.
type viewerContext struct {
	context.Context
	frame
}

func (c viewerContext) Value(key any) any {
	if key == (requestKey{}) {
		return c.Context
	}
	v := c.Context.Value(key)
	reads := &c.within.values
	if isInternal(key) || reads.warned.Load() {
		return v
	}
	viewer, found := reads.onPage.Load(key)
	known := found && viewer == c.page.Viewer
	if v != nil && !known && !c.page.pushed {
		reads.onPage.Store(key, c.page.Viewer)
	}
	if v == nil && known && c.page.pushed {
		reads.warn(c.frame, "a component read a value of the request that was there on the page and is missing in updates: "+
			"the middleware that adds it must also wrap the handler of live connections", key)
	}
	return v
}

// isInternal reports whether a key belongs to this package, to templ or to package context.
func isInternal(key any) bool {
	switch key.(type) {
	case frameKey, requestKey, *int: // context.WithCancel looks for an *int
		return true
	}
	return strings.HasPrefix(reflect.TypeOf(key).PkgPath(), "github.com/a-h/templ")
}
