package main

import (
	"context"
	"net"
	"net/http"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type auction struct {
	Lots []lot `json:"lots"`
}

var (
	auctions     = actors.Define("auction", func() auction { return auction{} })
	openAuction  = actors.BareCommand(auctions, "open", (*auction).open)
	placeBid     = actors.Command(auctions, "bid", (*auction).placeBid)
	auctionLots  = actors.Observable(auctions, "lots", func(a auction) []lot { return a.Lots })
	auctionTable = views.Component1("table", auctionLots, lotTable)

	lotRows  = livequery.New("lots", listLots, "lots")
	rowTable = views.Component1("table", lotRows, lotTable)
	bidForm  = views.DefineForm[bid]("bid")
)

func (a *auction) open(*actors.Turn[auction]) error {
	a.Lots = freshLots()
	return nil
}

// bidAnswer lists the fields of a bid, because the users post it without a form.
var bidAnswer = web.Answer{Stay: true, Editable: []string{"lot", "cents", "bidder"}}

func (a *auction) placeBid(_ *actors.Turn[auction], in bid) error {
	l := &a.Lots[in.Lot]
	l.Cents, l.Bidder, l.Bids = in.Cents, in.Bidder, l.Bids+1
	return nil
}

func serveActor(ctx context.Context, listener net.Listener, mux *http.ServeMux) error {
	ref := auctions.Ref("spring")
	rt, live := mountLive(ctx, must(postgres.Open(ctx, databaseURL())), mux, auctions, livePage(views.Object(ref), auctionTable))
	if err := openAuction.Ask(ctx, rt, ref); err != nil {
		return err
	}
	mux.Handle("POST /bid", web.Action(live, placeBid, web.To(ref), bidAnswer))
	return live.ServeListener(ctx, listener, mux)
}

func serveLiveQuery(ctx context.Context, listener net.Listener, mux *http.ServeMux) error {
	db := must(postgres.Open(ctx, databaseURL()))
	if err := db.InstallTriggers(ctx, []store.Table{{Name: "lots"}}); err != nil {
		return err
	}
	_, live := mountLive(ctx, db, mux, lotRows, livePage(views.Object(lotRows.With(struct{}{})), rowTable))
	mux.Handle("POST /bid", web.WriteCommand(live, bidForm, writeBid, bidAnswer))
	return live.ServeListener(ctx, listener, mux)
}

func writeBid(r *http.Request, tx pgx.Tx, in bid) error {
	_, err := tx.Exec(r.Context(), updateLot, in.Lot, in.Cents, in.Bidder)
	return err
}

// mountLive opens a runtime with default settings, and serves its hub and a page.
func mountLive(ctx context.Context, db *postgres.Store, mux *http.ServeMux, shown actors.AnyType, page templ.Component) (*runtime.Runtime, *web.Live) {
	rt := must(runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{shown}, Policy: actors.InsecureAllowAll()}))
	live := must(web.New(rt, web.Config{Keys: [][]byte{[]byte("the key of a benchmark, no secret")}}))
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /page", live.Page(func(*http.Request) (templ.Component, error) { return page, nil }))
	return rt, live
}
