// Package lockstep is the overview of a library for web pages that stay current with durable state. The state is in the SQL database that the
// program already has: in its own tables, or in actors, which are objects that handle one message at a time.
//
// A page shows what the database committed, and catches up by itself after a crash, a deploy or a lost connection. A submit happens once
// and in order, or the user is told.
//
// Applications use these packages:
//
//   - actors: actor types with their messages, queries, observables, reminders, effects and workflows; jobs; rules
//   - livequery: queries on the application's own tables that pages follow
//   - views: templ components that stay current, forms and presence
//   - web: handlers for pages and forms, and the connections of open pages
//   - web/files: uploaded files in a folder, or with web/files/s3 in a bucket
//   - web/dashboard: live pages for operators
//   - runtime: runs actors and live queries on a store from runtime/store/sqlite, postgres or mysql
//   - runtime/admin: commands for operators
//   - metrics: metrics of the runtime and of open pages
//   - realtime: middleware for subscriptions, and the hub that package web runs
//   - runtime/runtimetest and web/webtest: tests of actors and pages without a browser
//
// This package has no code. The manual begins at docs/guide/README.md, and examples/shop is a whole application.
package lockstep
