// Package probe uses each kind of definition once, as an application does.
package probe

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// The test finds the code for a type by its name. That is also the name of a field, because Go compiles generic code for a type's shape, and
// names the shape after its fields.
type (
	OneForm    struct{ OneForm, Other string }
	OneEdit    struct{ OneEdit, Other string }
	OneJob     struct{ OneJob, Other string }
	OneQuery   struct{ OneQuery, Other string }
	OneMessage struct{ OneMessage, Other string }
	OneCommand struct{ OneCommand, Other string }
	OneRead    struct{ OneRead, Other string }
	OneEffect  struct{ OneEffect, Other string }
	OneList    struct{ OneList, Other string }
	OneTable   struct{ OneTable, Other string }
)

// State is that of an actor type which the application already has, so its code does not count.
type State struct{ Count int }

var states = actors.Define("state", func() State { return State{} })

func Form(l *web.Live, write func(*http.Request, *sql.Tx, OneForm) error, allow func(*http.Request, OneForm) error) []any {
	form := views.DefineForm[OneForm]("form")
	return []any{form.Form("/"), web.WriteCommand(l, form, write, web.Answer{}), web.Senders(form, allow)}
}

func Edit(ctx context.Context, l *web.Live, write func(*http.Request, *sql.Tx, actors.Edit[OneEdit]) error, stored OneEdit) []any {
	form := views.DefineForm[actors.Edit[OneEdit]]("edit")
	entered, _ := views.Entered(ctx, "", stored)
	return []any{form.Form("/"), web.WriteCommand(l, form, write, web.Answer{}), form.Public(), actors.NewEdit(stored, entered).Apply(&stored)}
}

func Job(ctx context.Context, c actors.Client, perform func(context.Context, actors.JobCall[OneJob]) error) []any {
	job := actors.Job[OneJob]("job")
	return []any{job.By(perform), job.Enqueue(ctx, c, OneJob{})}
}

func Query(read func(context.Context, *sql.Tx, string) (OneQuery, error), show func(OneQuery) templ.Component) []any {
	query := livequery.New("query", read, "rows")
	return []any{query.Public(), views.Component1("component", query, show), views.Object(query.With(""))}
}

func Message(l *web.Live, handle func(*State, *actors.Turn[State], OneMessage) (int, error)) []any {
	message := actors.Message[OneMessage, int](states, "message")
	message.Handle(handle)
	return []any{message.Public(), views.Form(message, "/"), web.Action(l, message, web.To(states.Ref("a")), web.Answer{})}
}

func Command(handle func(*State, *actors.Turn[State], OneCommand) error) any {
	return actors.Command(states, "command", handle)
}

func Read(read func(State, OneRead) (int, error)) any { return actors.QueryWith(states, "read", read) }

func Effect(perform func(context.Context, actors.EffectCall[OneEffect]) (int, error)) any {
	return actors.Effect[OneEffect, int](states, "effect").By(perform)
}

func List(read func(State) []OneList, key func(OneList) string, frame func() templ.Component, item func(OneList) templ.Component) any {
	return views.List("list", actors.Observable(states, "items", read), key, frame, item)
}

// OneTableFilter is the filter of a list.
type OneTableFilter struct {
	table.ListState[string]
	OneTable string
}

// Table has all that a generated resource uses of the package, with its two live queries.
func Table(l *web.Live, e *table.Engine, scope table.Scope[string], may func(context.Context, string) error) []any {
	rows := table.New[OneTable](scope, table.Def{})
	list := table.NewList("list", rows, func(f OneTableFilter) table.Query[OneTable] { return rows.List(f.ListState) })
	one := table.NewOne("one", rows)
	export := list.Export(l, e, func(r *http.Request) OneTableFilter { return OneTableFilter{ListState: rows.StateOf(r)} })
	return []any{rows, list.Readers(may), one.Readers(may), export, table.NewImport("import", "Import", rows, may)}
}
