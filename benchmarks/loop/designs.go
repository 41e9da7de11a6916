package main

import (
	"context"
	"fmt"
	"net"
	"net/http"

	"github.com/starfederation/datastar-go/datastar"
)

// design is one way to get from a submit to the open pages.
type design struct {
	name       string // in flags
	title      string // in tables
	isLockstep bool
	encoding   string // the Content-Encoding that its event streams must have
	pageMiB    int    // bounds what a compressed page takes in the server and the client together, with garbage
	serve      serveFunc
}

// serveFunc adds the routes of a design to a mux, and serves it.
type serveFunc func(context.Context, net.Listener, *http.ServeMux) error

var allDesigns = []design{
	{name: "actor", title: "Lockstep, actor", isLockstep: true, serve: serveActor},
	{name: "query", title: "Lockstep, live query", isLockstep: true, serve: serveLiveQuery},
	{name: "datastar", title: "Datastar, plain", serve: datastarWith()},
	{name: "gzip", title: "Datastar, gzip", encoding: "gzip", pageMiB: 2, serve: datastarWith(datastar.WithCompression(datastar.WithGzip()))},
	{name: "tuned", title: "Datastar, tuned Brotli", encoding: "br", pageMiB: 1, serve: datastarWith(datastar.WithCompression(tunedBrotli))},
	{name: "brotli", title: "Datastar, default Brotli", encoding: "br", pageMiB: 20, serve: datastarWith(datastar.WithCompression())},
}

// tunedBrotli has a window of 16 KiB, which holds the table before. Higher levels save two bytes of an update, for twice the memory.
var tunedBrotli = datastar.WithBrotli(datastar.WithBrotliLevel(3), datastar.WithBrotliLGWin(14))

func designNamed(name string) (design, error) {
	for _, d := range allDesigns {
		if d.name == name {
			return d, nil
		}
	}
	return design{}, fmt.Errorf("there is no design %q", name)
}

// limitPages returns how many of the wanted pages fit into -memory.
func (d design) limitPages(wanted int) int {
	if d.pageMiB == 0 {
		return wanted
	}
	return min(wanted, *memoryMiB/d.pageMiB)
}
