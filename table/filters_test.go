package table_test

import (
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestFiltersNarrowAList(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		const all = "Noise|Smell|Leak"
		for query, subjects := range map[string]string{
			"status=open":                           "Noise|Leak",
			"is_paid=no&q=lea":                      "Leak",
			"assignee_id=dee":                       "Smell",
			"assignee_id=me":                        "",
			"assignee_id=none":                      "Noise",
			"order_id=none":                         "Noise",
			"order_id=roof&status=open":             "",
			"topic_ids=debt":                        "Leak",
			"topic_ids=none":                        "Noise",
			"topic_ids=theirs":                      "",
			"due-from=2027-03-01&due-to=2027-03-31": "Smell|Leak",
			"due-from=2027-03-02":                   "Smell",
			"due-to=2027-03-01":                     "Leak",
			"due-to=9999-12-31":                     "Smell|Leak",

			"status=lost&is_paid=1&order_id=%00&due-from=March&due-to=0000-01-01": all,
		} {
			want(t, query, h.subjects("ada", query), subjects)
		}
		want(t, "a technician's own", h.subjects("dee", "assignee_id=me"), "Smell")
		want(t, "another technician's", h.subjects("dee", "assignee_id=ben"), "")
		want(t, "export", withoutMarks(h.download(h.ada, ticketList+".csv?topic_ids=gas")), bom+"Subject,Topics\r\nSmell,Gas\r\n")
	})
}

func TestMineIsThatOfWhoeverOpensTheAddress(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`UPDATE members SET role = 'boss' WHERE user_id = 'ben'; UPDATE tickets SET assignee_id = 'ada' WHERE id = 'noise'`)
		address := h.tickets.StateOf(h.requestBy("ada", "assignee_id=me&status=lost&colour=red")).URL(ticketList)
		want(t, "address", address, ticketList+"?assignee_id=me")
		waitForJSON(h.ada.Get(address), "Noise")
		waitForJSON(h.ben.Get(address), "Leak")
	})
}

// serveFilters adds /teams/{team}/filters/FIELD, which has the labels for the search q, or the label of an id.
func serveFilters(h *helpdesk, p *program) {
	p.routes = append(p.routes, func(s site, router table.Router) {
		router.Handle("GET /teams/{team}/filters/{field}", s.live.Page(func(r *http.Request) (templ.Component, error) {
			return pageOfChoices(h.filters.In(teamOf(r), r.PathValue("field")), r), nil
		}))
	})
}

func TestFilterOffersOnlyWhatTheViewersRowsHave(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		offered := func(user *webtest.Visitor, field string) string {
			return user.Load(acme + "/filters/" + field).Text("#choices")
		}
		want(t, "the boss's topics", offered(h.ada, "topic_ids"), "None|Debt|Gas|Water, cold")
		want(t, "her search", offered(h.ada, "topic_ids?q=a"), "Gas|Water, cold")
		want(t, "her people", offered(h.ada, "assignee_id"), "Mine|None|Ben|Dee")
		want(t, "his topics", offered(h.ben, "topic_ids"), "None|Water, cold")
		want(t, "his orders", offered(h.ben, "order_id"), "None|Boiler")
		for _, id := range []string{"debt", "gas", "theirs"} {
			want(t, "his label of "+id, offered(h.ben, "topic_ids?id="+id), "")
		}
		want(t, "a stranger is refused", h.isRefused(h.cy, acme+"/filters/topic_ids", ""), true)
	}, serveFilters)
}

func TestOwnFilterCanHaveTheNamesOfTheState(t *testing.T) {
	type period struct {
		table.ListState[teamID]
		From, Me, Filters string
	}
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		r := h.requestBy("ada", "status=open&from=2027-01-01")
		state := h.tickets.StateOf(r)
		want(t, "address", state.URL(""), "?status=open")
		export := withoutMarks(h.download(h.ada, acme+"/period.csv?status=open&from=Leak"))
		want(t, "export", export, bom+"Subject,Topics\r\nNoise,\r\n")
	}, func(h *helpdesk, p *program) {
		list := table.NewList("period", h.tickets, func(f period) table.Query[ticket] {
			q := h.tickets.List(f.ListState)
			q.Where("t.subject > ?", f.From)
			return q
		})
		p.rules = append(p.rules, list.Readers(p.ask))
		p.routes = append(p.routes, func(s site, router table.Router) {
			router.Handle("GET /teams/{team}/period.csv", list.Export(s.live, s.engine, func(r *http.Request) period {
				return period{ListState: h.tickets.StateOf(r), From: r.FormValue("from")}
			}))
		})
	})
}

func TestWrongFilterStopsTheProgram(t *testing.T) {
	t.Parallel()
	wantMistake[struct {
		category
		Phone string `json:"phone" db:"phone" fieldtag:"filter"`
	}](t, "which is for an enum, a bool, a date")
	wantMistake[struct {
		category
		Sort bool `json:"sort" db:"sort" fieldtag:"filter"`
	}](t, `has the parameter "sort" already`)
}
