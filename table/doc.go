// Package table reads and writes the rows of a table as structs, and has what a list of them needs: live queries, pages, a search,
// filters, the choices of a reference, tags, totals, files, an export and an import. The everyday names are [New] with a [Scope] and a
// [Def], [Table.For] and its [Rows], [NewList], [NewOne], [NewChoices], [Table.OnWrite] and [NewImport].
//
// It works on SQLite and on PostgreSQL. "lockstep generate" writes code that uses it, and you can write the same code yourself. Routes,
// pages, forms and rules remain your own.
//
// A table has the columns id and created, and usually one that says to whom a row belongs:
//
//	CREATE TABLE products (
//		id      text PRIMARY KEY,
//		created bigint NOT NULL, -- Unix microseconds
//		owner   text NOT NULL,
//		name    text NOT NULL,
//		stock   integer NOT NULL
//	);
//	CREATE INDEX products_by_owner ON products (owner, created, id);
//
// A struct has its other columns, with the tags that [Def] explains. It is also the input of the forms:
//
//	type Product struct {
//		ID    string `json:"id" db:"id" form:"server"`
//		Name  string `json:"name" db:"name" fieldtag:"title,line,search,sort,export"`
//		Stock int64  `json:"stock" db:"stock" fieldtag:"sort,export" number:"local"`
//	}
//
//	var (
//		perOwner    = table.Scope[string]{Column: "owner", Of: userOfRequest}
//		productRows = table.New[Product](perOwner, table.Def{Name: "products", Alias: "p"})
//	)
//
// Call [Prepare] at each start, before your migrations.
//
// # Writing
//
// [Table.For] returns the [Rows] that a request can reach. Each of their statements names the scope, so the id of another user's row finds
// nothing. These are the functions of two forms, for web.WriteCommand:
//
//	func insertProduct(r *http.Request, tx *sql.Tx, row Product) error {
//		_, err := productRows.For(r).Insert(r.Context(), tx, row)
//		return err
//	}
//
//	func updateProduct(r *http.Request, tx *sql.Tx, edit actors.Edit[Product]) error {
//		return productRows.For(r).Update(r.Context(), tx, r.PathValue("id"), func(row *Product) error {
//			return productRows.Apply(edit, row)
//		})
//	}
//
// Their errors have messages for the form, such as that a value is taken or that a row is still in use.
//
// # Live pages
//
// [NewList] defines the live query for a page of a list, [NewOne] that for one row, and [NewChoices] that for a combobox. They know their
// tables from the Def. As with any live query, give each a rule, and show it in a component:
//
//	var (
//		Products     = table.NewList("products", productRows, productRows.List)
//		ProductTable = views.Component1("product_table", Products, productTable) // it gets a table.Page[Product]
//		rule         = Products.Readers(isOwner)
//	)
//
//	@views.Object(Products.With(productRows.StateOf(r))) {
//		@ProductTable
//	}
//
// # Rules that are written once
//
// If the scope has [Roles], a Def can say who sees a row. That holds on each way to the rows, also where another table joins this one:
//
//	table.Def{Name: "orders", Alias: "o", Visible: table.Visible{"technician": "o.assignee_id = ?"}}
//
// The function of [Table.OnWrite] sees each write, and can change or refuse it. With History in the Def, [NewHistory] lists the changes of
// a row, and [Rows.Restore] takes a deletion back.
//
// # A workflow for a row
//
// [NewActor] gives each row an actor, [RunWhile] runs its workflow while the row meets a condition, and [NewUpdate] lets it change the row.
// These need an [Engine]. The guide is docs/guide/row-workflows.md.
//
// # Exports, imports and files
//
// These need an [Engine], of which a program has one, and the tables of [CreateTables]. The example of [NewEngine] is a whole program.
//
// # Languages
//
// The [Locale] of a scope decides how texts, numbers and files are written. A field of your own type implements [Value].
//
// # SQL
//
// Names of tables, expressions and conditions become SQL, so they must be constants of the program. Values become parameters.
//
// docs/reference/table.md has the limits, the indexes that a list needs, and the markup of an import's pages.
package table
