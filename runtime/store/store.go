// Package store names the database of a runtime. A [Store] comes from the Open function of package sqlite, postgres or mysql, and goes to
// runtime.Open. A [Table] names a table of the application in runtime.Config.
package store

import engine "github.com/lockstep-go/lockstep/internal/store"

// Store is an open database of one of the three drivers. Only the runtime calls its methods, apart from Close.
type Store = engine.Store

// Table names a table of the application. Its field Name is spelled as in the database's catalog, without quotes. Its field Key is the
// column that identifies the rows whose changes the runtime follows.
type Table = engine.Table

// RowsWrite is a transaction on the application's tables that happens once for its key: see runtime.Runtime.WriteRows.
type RowsWrite = engine.RowsWrite

// Written is what is stored under the key of a [RowsWrite].
type Written = engine.Written
