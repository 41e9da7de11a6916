package views_test

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
)

// Auction is the state of the actor in these examples.
type Auction struct {
	Bids []Bid // highest first
}

type Bid struct {
	Bidder string
	Amount int
}

var (
	Auctions = actors.Define("auction", func() Auction { return Auction{} })
	Bids     = actors.Observable(Auctions, "bids", func(a Auction) []Bid { return a.Bids })
)

// A list sends only the items that were added, changed, moved or removed. Like all components, it belongs into a package variable, and its
// functions are usually templ templates.
func ExampleList() {
	key := func(b Bid) string { return fmt.Sprint(b.Amount) }
	frame := func() templ.Component { return templ.Join(templ.Raw("<ol>"), children, templ.Raw("</ol>")) } // <ol>{ children... }</ol>
	item := func(b Bid) templ.Component { return tagged("li", b.Bidder, ": ", b.Amount) }
	bidList := views.List("bid_list", Bids, key, frame, item)

	printAuction(User{}, bidList) // @bidList
	// Output: <ol><li>Ada: 200</li><li>Bob: 150</li></ol>
}

// A keyed component is shown several times, each time with its own key and parameters.
func ExampleKeyed1() {
	raise := views.Keyed1("raise", Bids, func(step int, bids []Bid) templ.Component {
		return tagged("button", "Bid ", bids[0].Amount+step)
	})

	printAuction(User{}, raise.Each("small", 1), raise.Each("large", 10))
	// Output: <button>Bid 201</button><button>Bid 210</button>
}

// A PerViewer component finds the user in its context.
func ExampleComponent_PerViewer() {
	standing := views.Component1("standing", Bids, func(bids []Bid) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			if userOf(ctx).Name == bids[0].Bidder {
				return tagged("p", "Your bid is the highest.").Render(ctx, w)
			}
			return tagged("p", "Bid more than ", bids[0].Amount, ".").Render(ctx, w)
		})
	}).PerViewer()

	printAuction(User{Name: "Ada"}, standing)
	printAuction(User{Name: "Bob"}, standing)
	// Output:
	// <p>Your bid is the highest.</p>
	// <p>Bid more than 200.</p>
}

// An update of a By component is rendered once for each plan, however many users have that plan.
func ExampleComponent_By() {
	percent := map[string]int{"private": 10, "dealer": 5}
	fee := views.Component1("fee", Bids, func(bids []Bid) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return tagged("p", "Fee: ", bids[0].Amount*percent[views.Group(ctx)]/100).Render(ctx, w)
		})
	}).By(func(ctx context.Context) string { return userOf(ctx).Plan })

	printAuction(User{Name: "Ada", Plan: "private"}, fee)
	printAuction(User{Name: "Bob", Plan: "dealer"}, fee)
	// Output:
	// <p>Fee: 20</p>
	// <p>Fee: 10</p>
}

// The page's scripts get this JSON in the event lockstep:data. The viewer can read all of it, so the function leaves out the bidders.
func ExampleData() {
	amounts := views.Data("amounts", Bids, func(_ context.Context, bids []Bid) any {
		return map[string]int{"highest": bids[0].Amount, "lowest": bids[len(bids)-1].Amount}
	})

	printAuction(User{}, amounts)
	// Output: <template>{"highest":200,"lowest":150}</template>
}

// Ada and Bob have the same page open, and Bob writes in a field with data-ls-doing="typing". A server needs web.Config.Person.
func ExamplePresence() {
	viewers := views.Presence("viewers", func(people []views.Person) templ.Component {
		var lines []templ.Component
		for _, p := range people {
			if !p.You && p.Doing == "typing" {
				lines = append(lines, tagged("p", p.Name, " is typing"))
			} else if !p.You {
				lines = append(lines, tagged("p", p.Name, " is here"))
			}
		}
		return templ.Join(lines...)
	})

	printPage(User{Name: "Ada"}, viewers.At("auction vase")) // @viewers.At("auction " + id)
	printPage(User{Name: "Bob"}, viewers.At("auction vase"))
	// Output:
	// <p>Bob is typing</p>
	// <p>Ada is here</p>
}

// User is what the application's middleware adds to the context of a request.
type User struct{ Name, Plan string }

type userKey struct{}

func userOf(ctx context.Context) User {
	user, _ := ctx.Value(userKey{}).(User)
	return user
}

// tagged stands for a template with one element and text.
func tagged(tag string, text ...any) templ.Component {
	return templ.Raw("<" + tag + ">" + templ.EscapeString(fmt.Sprint(text...)) + "</" + tag + ">")
}

// printAuction prints what a user sees of @views.Object(auction) { content }.
func printAuction(user User, content ...templ.Component) {
	printPage(user, around(views.Object(Auctions.Ref("vase")), content...))
}

// libraryMarkup matches the attributes and elements that views adds to the application's HTML.
var libraryMarkup = regexp.MustCompile(` data-ls[a-z-]*(="[^"]*")?|</?lockstep-[^>]*>`)

// printPage prints a page without the library's markup. In a server, package web calls WithPage.
func printPage(user User, page templ.Component) {
	sealer, err := wire.NewSealer([][]byte{[]byte("32 random bytes of your own, here")}, 0)
	if err != nil {
		panic(err)
	}
	ctx := context.WithValue(context.Background(), userKey{}, user)
	var out strings.Builder
	if err := page.Render(viewserver.Views.WithPage(ctx, viewserver.Page{Reader: auctionHouse{}, Visitors: auctionHouse{}, Sealer: sealer}), &out); err != nil {
		panic(err)
	}
	fmt.Println(libraryMarkup.ReplaceAllString(out.String(), ""))
}

// auctionHouse stands for a server with two bids and two visitors, whose policy allows everything.
type auctionHouse struct{ viewserver.Reader }

func (auctionHouse) MayQuery(context.Context, actors.Request) error { return nil }

func (auctionHouse) MayFollow(context.Context, actors.Address) bool { return true }

func (auctionHouse) PersonID(ctx context.Context) string { return userOf(ctx).Name }

func (auctionHouse) People(context.Context, views.Place) ([]views.Person, error) {
	return []views.Person{{ID: "Ada", Name: "Ada"}, {ID: "Bob", Name: "Bob", Doing: "typing"}}, nil
}

func (h auctionHouse) ReadCall(ctx context.Context, typ, id string) (actors.Snapshot, error) {
	if typ == Auctions.Name() {
		return actors.Snapshot{Version: 1, State: []byte(`{"Bids":[{"Bidder":"Ada","Amount":200},{"Bidder":"Bob","Amount":150}]}`)}, nil
	}
	rows, err := viewserver.Views.PresenceQuery().Definition().LiveQuery.Read(ctx, h, views.Place(id))
	return actors.Snapshot{Rows: rows}, err
}
