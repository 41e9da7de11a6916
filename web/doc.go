// Package web is the HTTP side of Lockstep. Most applications call [New], [Live.Mount], [Live.Page], [WriteCommand] or [Action] with an
// [Answer], and [Live.Serve].
//
// The package renders pages, handles forms and serves the connections of open pages, through handlers that you put on your own router:
//
//	live, err := web.New(rt, web.Config{Keys: keys, Identify: identify})
//	if err != nil {
//		return err
//	}
//	r := chi.NewRouter()
//	r.Use(sessions) // your own middleware, which puts the user into the context
//	live.Mount(r)   // serves the browser's script and the WebSocket
//
//	showContacts := web.Show(contactsPage)
//	r.Get("/", live.Page(showContacts))
//	r.Post("/contacts", web.WriteCommand(live, AddContact, insertContact, web.Answer{Stay: true, Again: showContacts}))
//	return live.Serve(ctx, addr, r)
//
// [Live.Page] renders a page whose Objects stay current. [WriteCommand] decodes a form of views.DefineForm, and calls your function in a
// transaction. The [Answer] says where the visitor goes afterwards, and which page shows the errors of a refused submit. Each form needs a
// rule in actors.Rules: see [Senders]. The guide is docs/guide/forms.md.
//
// # Other handlers
//
// [Action] sends a form to an actor as a message. [Write] is WriteCommand for a function with a result. [Handle] and [HandleCommand] are
// for a form that writes no table, such as a sign-in. A handler that renders Objects without Live.Page needs [Live.Middleware].
//
// # Concurrency
//
// A [Live] and its handlers can be used by several goroutines. Run and Serve are called once.
//
// # Errors
//
// A request that fails is answered with an [Error]: a status, a stable code, and a text for the visitor. Config.Translate translates
// the text, and Config.RenderError renders the page. The cause is logged and never sent to the visitor.
//
// New reports all mistakes in a [Config] together. A mistake in a route, such as an Action without a target, panics when the
// program starts.
//
// # Lifecycle
//
// New starts nothing. [Live.Serve] runs the runtime, the hub and an HTTP server until its context ends. A program with its own
// HTTP server calls the runtime's Run and [Live.Run] instead. To stop, it shuts down the server first, and then ends Live.Run and
// the runtime's Run together.
package web
