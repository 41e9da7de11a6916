package hub

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// reporter answers the questions of operators about the pages of a hub. It implements pagereport.Hub.
type reporter struct{ *Hub }

const (
	// pongWait is how long an explanation waits for the answer to its ping. A later answer counts for the next explanation.
	pongWait = 20 * time.Millisecond
	// storedTimeout limits an explanation's read of the database.
	storedTimeout = 2 * time.Second
)

func (r reporter) Activity() (pages int, series []rates.Series) {
	r.clients.mu.RLock()
	pages = len(r.clients.pages)
	r.clients.mu.RUnlock()
	return pages, r.rates.Series(time.Now())
}

func (r reporter) Answer(ctx context.Context, q pagereport.Question) (a pagereport.Answer) {
	switch {
	case q.List != nil:
		return r.list(*q.List)
	case q.Explain != "":
		a.Detail = r.explain(ctx, q.Explain)
	case q.Reconnect != nil:
		if p := r.find(q.Reconnect.Page); p != nil && p.notes.serial == q.Reconnect.Serial {
			p.reconnect(realtime.ClosedOperator, 1)
		}
	default:
		a.Counts = r.count(q.Count)
	}
	return a
}

func (r reporter) count(of []actors.Address) []int {
	counts := make([]int, len(of))
	for i, a := range of {
		if t := r.topics.Find(a); t != nil {
			counts[i] = t.Pages()
		}
	}
	return counts
}

// list looks at all pages. It does not use the database, so it cannot find lost hints.
func (r reporter) list(filter pagereport.Filter) pagereport.Answer {
	now, a := time.Now(), pagereport.Answer{Routes: map[string]pagereport.Route{}}
	showsActor, behind := r.subscriptions(filter.Actor)
	var departed map[string]departure
	if filter.User != "" && filter.Actor == (actors.Address{}) {
		departed = r.departed.recent(now)
	}
	for _, p := range r.clients.all() {
		d := p.describe(now)
		d.Consider(behind[p], actors.Address{})
		shows, subscribed := showsActor[p]
		route := a.Routes[d.Route]
		switch route.Open++; {
		case d.Behind():
			route.Behind++
		case subscribed:
			d.Finding = pagereport.Finding{Cause: pagereport.Current}
		default:
			d.Finding = pagereport.Finding{Cause: pagereport.Suspended}
		}
		a.Routes[d.Route] = route
		delete(departed, d.ID)
		if shows || filter.Actor == (actors.Address{}) {
			addMatch(&a, filter, d.Connection)
		}
	}
	for _, d := range departed {
		addMatch(&a, filter, d.Connection)
	}
	keepFirst(&a)
	return a
}

// subscriptions returns for each page with a subscription whether it shows an actor, and the findings of those that are behind.
func (r reporter) subscriptions(actor actors.Address) (shows map[*page]bool, behind map[*page]pagereport.Finding) {
	shows, behind = map[*page]bool{}, map[*page]pagereport.Finding{}
	r.topics.Walk(func(of topic.Page, s topic.Status) {
		p := of.(*page)
		shows[p] = shows[p] || s.Topic.Actor == actor
		if s.Behind() && s.Precedes(behind[p]) {
			behind[p] = s.Finding
		}
	})
	return shows, behind
}

// addMatch adds a connection to an answer if its route and user match. The list stays short, however many match.
func addMatch(a *pagereport.Answer, f pagereport.Filter, c pagereport.Connection) {
	if f.Route != "" && f.Route != c.Route || f.User != "" && f.User != c.User {
		return
	}
	const limit = pagereport.MaxConnections
	if a.Matches++; a.Matches > 2*limit && pagereport.Compare(c, a.Connections[limit-1]) > 0 {
		return // keepFirst has sorted the beginning of the list
	}
	if a.Connections = append(a.Connections, c); len(a.Connections) == 2*limit {
		keepFirst(a)
	}
}

func keepFirst(a *pagereport.Answer) {
	slices.SortFunc(a.Connections, pagereport.Compare)
	a.Connections = a.Connections[:min(len(a.Connections), pagereport.MaxConnections)]
}

// find returns the newest connection of a page, or nil.
func (r reporter) find(id string) (found *page) {
	wanted := wire.ParsePageID(id)
	for _, p := range r.clients.all() {
		if p.id() == wanted && (found == nil || p.notes.opened.After(found.notes.opened)) {
			found = p
		}
	}
	return found
}

// explain returns why a page is stale, or nil if the hub does not know the page.
func (r reporter) explain(ctx context.Context, id string) *pagereport.Detail {
	p := r.find(id)
	if p == nil {
		d, found := r.departed.recent(time.Now())[id]
		if !found {
			return nil
		}
		d.Session = sessionOf(d.who)
		return &d.Detail
	}
	if p.askForConfirmation() {
		time.Sleep(pongWait)
	}
	statuses, stored := r.statuses(ctx, p)
	d := p.describe(time.Now())
	d.Session, d.Actors = sessionOf(p.who), len(statuses)
	for _, s := range statuses {
		d.Consider(s.Finding, s.Topic.Actor)
	}
	switch {
	case p.out.Over():
		d.Finding = pagereport.Finding{Cause: pagereport.Disconnected, Reason: p.out.Status().Cause}
	case len(statuses) == 0:
		d.Consider(pagereport.Finding{Cause: pagereport.Suspended}, actors.Address{})
	case d.Cause == "":
		d.Cause = pagereport.Current
	}
	for _, s := range statuses {
		if d.Actor == (actors.Address{}) && d.Cause != pagereport.Refused || d.Actor == s.Topic.Actor {
			if d.Actor = s.Topic.Actor; !s.Topic.IsQuery() {
				d.Sent, d.Committed = s.Revision, max(stored[s.Topic].Revision, s.Revision)
			}
		}
	}
	return &d
}

// statuses compares the subscriptions of a page with the database, and returns them in the order of their actors.
func (r reporter) statuses(ctx context.Context, p *page) (list []topic.Status, stored map[*topic.Topic]topic.Stored) {
	var topics []*topic.Topic
	for _, s := range r.subscriptionsOf(p) {
		topics = append(topics, s.Topic)
	}
	ctx, cancel := context.WithTimeout(ctx, storedTimeout)
	defer cancel()
	stored, err := r.topics.ReadStored(ctx, topics)
	list = r.subscriptionsOf(p) // again, so that they are at least as new as what was read
	for i, s := range list {
		switch {
		case err != nil && !s.Behind():
			list[i].Finding = pagereport.Finding{Cause: pagereport.Unreadable, Reason: pagereport.ErrorKind(err), Next: r.cfg.Compare}
		case stored[s.Topic].Missed:
			list[i].Finding = pagereport.Finding{Cause: pagereport.NotNotified, Next: r.cfg.Compare}
		}
	}
	return list, stored
}

func (r reporter) subscriptionsOf(p *page) (list []topic.Status) {
	r.topics.Walk(func(of topic.Page, s topic.Status) {
		if of == p {
			list = append(list, s)
		}
	})
	slices.SortFunc(list, func(a, b topic.Status) int {
		return cmp.Or(cmp.Compare(a.Topic.Actor.Type, b.Topic.Actor.Type), cmp.Compare(a.Topic.Actor.ID, b.Topic.Actor.ID))
	})
	return list
}

func sessionOf(who realtime.Identity) untyped.Revoked {
	return untyped.NewRevoked(who.Principal, who.Session, actors.Address{})
}
