// Package lockstep is the overview of a library for web pages that stay current with durable state. The state is in the SQL database that the
// program already has: in its own tables, or in actors, which are objects that handle one message at a time.
//
// A handler only writes to the database, and a page only says what it reads. When a transaction commits, Lockstep finds the open pages that
// show the changed data, and sends them new HTML. A page catches up by itself after a crash, a deploy or a lost connection.
//
// # A live page with a form
//
// A live query reads your tables, a component shows its result, and a rule says who may read the query or send the form:
//
//	var (
//		Contacts    = livequery.New("contacts", listContacts, "contacts")
//		ContactList = views.Component1("contact_list", Contacts, contactList)
//		AddContact  = views.DefineForm[Contact]("add_contact")
//	)
//
//	var policy = actors.Rules(Contacts.Public(), AddContact.Public())
//
// The routes show the page, and store the form in a transaction:
//
//	showContacts := web.Show(contactsPage)
//	r.Get("/", live.Page(showContacts))
//	r.Post("/contacts", web.WriteCommand(live, AddContact, insertContact, web.Answer{Stay: true, Again: showContacts}))
//
// The whole program is in examples/contacts. A page shows an actor in the same way as a live query: see package actors.
//
// # Packages
//
// Applications use these packages:
//
//   - actors: actor types with their messages, queries, observables, reminders, effects and workflows; jobs; rules
//   - livequery: queries on the application's own tables that pages follow
//   - table: the rows of a table as structs, with live lists, a search, files, an export and an import
//   - views: templ components that stay current, forms and presence
//   - web: handlers for pages and forms, and the connections of open pages
//   - web/files: uploaded files in a folder, or with web/files/s3 in a bucket
//   - web/dashboard: live pages for operators
//   - runtime: runs actors and live queries on a store from runtime/store/sqlite, postgres or mysql
//   - sqldb: opens the SQLite or PostgreSQL database that an application shares with Lockstep, and runs its migrations safely
//   - runtime/admin: commands for operators
//   - metrics: metrics of the runtime and of open pages
//   - realtime: middleware, lookups and addresses for the connections of open pages
//   - runtime/runtimetest and web/webtest: tests of actors and pages without a browser
//
// This package has no code. The manual begins at docs/README.md, docs/guide/concepts.md explains its terms, and examples/shop is a whole
// application.
package lockstep
