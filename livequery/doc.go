// Package livequery lets pages follow the application's own tables.
//
// A live query is a function that reads rows with the application's own SQL, and the names of the tables that it reads:
//
//	var Orders = livequery.New("orders", listOrders, "orders", "customers")
//
//	func listOrders(ctx context.Context, tx *sql.Tx, status string) ([]Order, error) { … }
//
// Add it to runtime.Config.Types. The components of package views show it like an observable of an actor:
//
//	var OrderTable = views.Component1("order_table", Orders, orderTable)
//
//	@views.Object(Orders.With("open")) { @OrderTable }
//
// When any program changes one of the tables, each process calls the function once for each value of the parameters that its pages show,
// and sends them the HTML that differs. Triggers count the changes: see runtime.Config.InstallTriggers.
//
// # Access
//
// The Query and Subscribe policies decide who may see a result. In their request, Type is the name of the query and Input is the
// parameters. Viewers share results, so the function's context has no values. To show the rows of one user, make the user a parameter and
// let the policy compare it with the session.
//
// docs/live-queries.md is the guide.
package livequery
