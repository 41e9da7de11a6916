// Package views has the parts of a templ page that stay current with a live query or an actor, and the forms that change them.
// Most pages need [Script], [Object], [Component1] and [List], and most forms [DefineForm], [Field] and [FieldError].
//
// A component is a template that Lockstep can render again by itself. You make one by connecting a template to a live query:
//
//	var (
//		Contacts    = livequery.New("contacts", listContacts, "contacts")
//		ContactList = views.Component1("contact_list", Contacts, contactList) // templ contactList(contacts []Contact)
//		AddContact  = views.DefineForm[Contact]("add_contact")
//	)
//
//	templ contactsPage() {
//		@views.Script()
//		@AddContact.Form("/contacts") {
//			<label>Name <input { views.Field(ctx, "name", "")... }/></label>
//			@views.FieldError("name")
//			<button>Add</button>
//		}
//		@ContactList
//	}
//
// When a commit changes the table, the server renders the component again and sends an update to all pages that show it. [Script] loads
// the client that applies these updates, and usually stands in the head of the layout. Only components are live: other HTML is rendered
// once, when the page loads. The form of [DefineForm] is handled by web.WriteCommand.
//
// If a query has parameters, an [Object] around its components names them, as in views.Object(Orders.With("open")). An Object names an
// actor in the same way. The arguments of its components are then observables of the actor (see actors.Observable).
// [Value] shows one observable as text, and [Form] sends the actor a message:
//
//	var Summary = views.Component2("summary", Items, Status, summary) // templ summary(items []Item, status string)
//
//	templ cartPage(cart actors.Ref[Cart]) {
//		@views.Object(cart) {
//			<h1>In your cart: @views.Value(Count)</h1>
//			@Summary
//			@views.Form(Add, "/cart/add") {
//				<input name="sku"/>
//				<button>Add</button>
//			}
//		}
//	}
//
// Everything in an Object shows the same committed state. A component or value inside a component is part of that component's HTML.
//
// [List] shows many items and sends only those that changed. [Keyed1] defines a component that a page shows several times with different
// parameters. [Preload] reads the actors of many Objects together. [Data] gives a value to the page's scripts, and [Presence] shows who
// else is on the page. The guides are docs/guide/pages.md, docs/guide/forms.md and docs/guide/access.md.
//
// # Who may see what
//
// Each live query, actor type and form needs a rule in actors.Rules, and what has no rule is denied. A component can have a rule of its
// own, which applies in addition to that of its live query or actor:
//
//	var policy = actors.Rules(
//		Contacts.Readers(func(ctx context.Context, _ struct{}) error { return actors.AllowIf(isStaff(ctx)) }),
//		ContactList.Readers(func(ctx context.Context, _ string) error { return actors.AllowIf(isManager(ctx)) }),
//	)
//
// If the rule of a component refuses, the page leaves that component out, and shows it as soon as the rule allows it. The rules are asked
// when the page loads, when it connects, at regular intervals while it is open, and before each update of a PerViewer component. Only HTML
// leaves the server, and the values of [Data].
//
// An if in the template of the page is no substitute for a rule. That template runs only when the page loads, so a visitor who loses the
// right afterwards would still get the updates of all that the page has shown.
//
// If the decision depends on the data, use an if inside of a PerViewer component: show the price only to its seller, for example. That
// if protects all that it encloses, also a [Value] or another component. It does not protect another [Object].
//
// A rule cannot remove a part from HTML that viewers share. So a shared component is left out as a whole if it contains something
// that the viewer may not see.
//
// A program can also write an actors.Policy of functions in place of rules. Its function Query is then asked about each component and
// value, with the name of the component or the observable as the operation.
//
// # Who shares HTML
//
// A component is rendered once for all viewers, with a context that has no values of the request. PerViewer renders it for each viewer
// with the viewer's context, and By once for each group of viewers. If a component reads a value of the request that it cannot have,
// this is logged once. All three kinds are rendered again when their data changes, and not when the viewer does: see [Component.PerViewer].
//
// # Errors
//
// Definitions that Go's types cannot check, such as two components with one name, are reported together by web.New when the server
// starts. Other mistakes fail the render of the page with an error that names the fix. A panic in a component is a *actors.Panicked, a
// component that changes the state is a *actors.QueryChangedState, and the error of a page that exceeds a limit names it.
//
// An Object that fails has written nothing, but the HTML before it may have been sent. Render pages into a buffer, as package web does.
//
// # Concurrency
//
// Create components while the program initializes. Afterwards they are safe for concurrent use. One goroutine renders a page.
package views
