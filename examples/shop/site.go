package main

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"
	"embed"
	"encoding/hex"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/a-h/templ"
	"github.com/alexedwards/scs/v2"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

const (
	shopName  = "Quay & Kiln"
	maxForm   = 64 << 10 // bytes
	maxSearch = 80       // characters
)

// site serves the shop's pages.
type site struct {
	catalogue *Catalogue
	rt        *runtime.Runtime
	live      *web.Live
	sessions  *scs.SessionManager
	origins   *http.CrossOriginProtection
	password  [sha256.Size]byte        // hash of the administrator's password
	sign      func(body []byte) string // signature of the payment service
	log       *slog.Logger
	guesses   guessLimit
	workers   *workers // nil without -demo

	oldCookies oldCookieKey
}

func newSite(cfg config, c *Catalogue, rt *runtime.Runtime, sessions *scs.SessionManager, key []byte, sign func([]byte) string, log *slog.Logger) (*site, error) {
	s := &site{
		catalogue: c, rt: rt, sessions: sessions, origins: http.NewCrossOriginProtection(),
		password: sha256.Sum256([]byte(cfg.password)), sign: sign, log: log,
	}
	live := web.Config{Keys: [][]byte{key}, Identify: identify, RenderError: s.renderError, Text: errorText, Logger: log, MaxBody: maxForm}
	if cfg.origin != "" {
		if err := s.origins.AddTrustedOrigin(cfg.origin); err != nil {
			return nil, err
		}
		live.Origins = []string{cfg.origin}
	}
	var err error
	s.live, err = web.New(rt, live)
	return s, err
}

// routes returns the handler for all addresses of the shop.
func (s *site) routes() http.Handler {
	r := chi.NewRouter()
	r.Use(middleware.Recoverer, middleware.GetHead, securityHeaders, s.origins.Handler)
	r.Get("/healthz", s.healthz)
	r.Get("/assets/{digest}/{file}", serveAsset)
	r.Get("/pictures/{sku}.svg", s.picture)
	r.Post("/payments/notice", s.paymentNotice)
	r.NotFound(s.live.Page(func(*http.Request) (templ.Component, error) { return nil, notFound }))
	r.Group(func(r chi.Router) {
		r.Use(s.sessions.LoadAndSave, s.loadVisitor)
		s.live.Mount(r) // open pages connect here, so it needs to know the visitor
		r.Group(s.pages)
		dashboard.Mount(r.With(s.staffOnly), "/ops", s.rt, s.live, dashboard.Name(shopName), dashboard.ComponentStyles(asset("style.css")))
	})
	if s.workers != nil {
		s.demoRoutes(r)
	}
	return r
}

// pages adds the pages and forms of the shop and of its back office.
func (s *site) pages(r chi.Router) {
	r.Use(s.startSession)
	r.Get("/", s.live.Page(s.listPage))
	r.Get("/product/{sku}", s.live.Page(s.productPage))
	r.Get("/cart", s.live.Page(s.cartPage))
	r.Get("/checkout", s.live.Page(s.checkoutPage))
	r.Get("/orders", s.live.Page(s.ordersPage))
	r.Get("/orders/latest", s.latestOrder)
	r.Get("/orders/{id}", s.live.Page(s.orderPage))
	r.Post("/cart/add", web.Action(s.live, Add, myCart, web.Answer{Stay: true, NextFor: cartWithoutScript, Again: s.pageOfAddForm}, s.isSold))
	r.Post("/cart/change", web.Action(s.live, Change, myCart, web.Answer{Stay: true, Again: s.cartPage}))
	r.Post("/cart/remove", web.Action(s.live, Remove, myCart, web.Answer{Stay: true, Again: s.cartPage}))
	r.Post("/cart/renew", web.Action(s.live, Renew, myCart, web.Answer{Stay: true, Again: s.cartPage}))
	r.Post("/checkout", web.Action(s.live, CheckOut, myCart, web.Answer{Next: "/orders/latest", Again: s.checkoutPage}))

	showSignIn := web.Show(signInPage)
	toResult := web.Result(func(_ *http.Request, next string) string { return next })
	r.Get("/sign-in", s.live.Page(showSignIn))
	r.Post("/sign-in", s.revokeOldSession(web.Handle(s.live, SignIn, s.signIn, web.Answer{NextFrom: toResult, Again: showSignIn})))
	r.Post("/sign-out", s.revokeOldSession(s.signOut))
	r.With(s.staffOnly).Get("/admin", s.live.Page(s.officePage))
	r.Post("/admin/payments", web.Action(s.live, SetPayments, web.To(office), web.Answer{Stay: true, Again: s.officePage}))
	r.Post("/admin/restock/{sku}", web.Action(s.live, Restock, web.ByPath(Stocks, "sku"), web.Answer{Stay: true, Again: s.officePage}))
}

var notFound = web.Fail(http.StatusNotFound, web.CodeNotFound, "The address may be mistyped, or the product is no longer sold.")

func myCart(r *http.Request) (actors.Ref[Cart], error) {
	return Carts.Ref(visitorOf(r.Context()).Cart), nil
}

// isSold refuses products that are not in the catalogue. Otherwise a visitor could create stocks of them.
func (s *site) isSold(_ *http.Request, in *AddItem) error {
	if _, ok := s.catalogue.Product(in.SKU); !ok {
		return notFound
	}
	return nil
}

// cartWithoutScript sends a browser without JavaScript to the cart. It would load its page again and show the top of it, without the
// product that was added.
func cartWithoutScript(r *http.Request, _ any) string {
	if r.Header.Get("Lockstep-Action") == "" {
		return "/cart"
	}
	return ""
}

func (s *site) frame(r *http.Request, title string) frame {
	v := visitorOf(r.Context())
	return frame{Title: title, Cart: Carts.Ref(v.Cart), Staff: v.IsStaff(), Path: r.URL.Path}
}

func (s *site) listPage(r *http.Request) (templ.Component, error) {
	return s.list(r, r.URL.Query()), nil
}

func (s *site) list(r *http.Request, query url.Values) templ.Component {
	l := listing{Categories: s.catalogue.Categories(), Category: query.Get("category"), Search: strings.TrimSpace(query.Get("q"))}
	if letters := []rune(l.Search); len(letters) > maxSearch {
		l.Search = string(letters[:maxSearch])
	}
	l.Products, l.Page = paginate(query, s.catalogue.Search(l.Category, l.Search))
	title := "The shop"
	if l.Category != "" {
		title = l.Category
	}
	return listPage(s.frame(r, title), l)
}

func (s *site) productPage(r *http.Request) (templ.Component, error) {
	return s.product(r, chi.URLParam(r, "sku"))
}

func (s *site) product(r *http.Request, sku string) (templ.Component, error) {
	p, ok := s.catalogue.Product(sku)
	if !ok {
		return nil, notFound
	}
	var related []Product
	for _, other := range s.catalogue.Search(p.Category, "") {
		if other.SKU != p.SKU && len(related) < 4 {
			related = append(related, other)
		}
	}
	return productPage(s.frame(r, p.Name), p, related), nil
}

// pageOfAddForm renders the page that contains a rejected "Add to cart" form: the list or a product.
func (s *site) pageOfAddForm(r *http.Request) (templ.Component, error) {
	from := web.PageURL(r)
	if from.Path == "/" {
		return s.list(r, from.Query()), nil
	}
	if sku, ok := strings.CutPrefix(from.Path, "/product/"); ok {
		if _, known := s.catalogue.Product(sku); known {
			return s.product(r, sku)
		}
	}
	return s.product(r, r.PostFormValue("sku"))
}

func (s *site) cartPage(r *http.Request) (templ.Component, error) {
	return cartPage(s.frame(r, "Your cart")), nil
}

func (s *site) checkoutPage(r *http.Request) (templ.Component, error) {
	return checkoutPage(s.frame(r, "Checkout")), nil
}

func (s *site) ordersPage(r *http.Request) (templ.Component, error) {
	return ordersPage(s.frame(r, "My orders")), nil
}

func (s *site) orderPage(r *http.Request) (templ.Component, error) {
	order := Orders.Ref(chi.URLParam(r, "id"))
	state, err := order.Snapshot(r.Context(), s.rt)
	if err != nil {
		return nil, err
	}
	if state.Status == "" && !s.justPlaced(r, order.ID()) {
		return nil, notFound
	}
	return orderPage(s.frame(r, "Order "+orderNumber(order.ID())), order), nil
}

// justPlaced reports whether the visitor's cart has placed the order, but the order has not processed that message yet.
func (s *site) justPlaced(r *http.Request, id string) bool {
	cart, err := Carts.Ref(visitorOf(r.Context()).Cart).Snapshot(r.Context(), s.rt)
	return err == nil && cart.Paying == id
}

// latestOrder redirects to the visitor's newest order.
func (s *site) latestOrder(w http.ResponseWriter, r *http.Request) {
	next := "/orders"
	cart, err := Carts.Ref(visitorOf(r.Context()).Cart).Snapshot(r.Context(), s.rt)
	if err == nil && len(cart.Orders) > 0 {
		next += "/" + cart.Orders[0].ID
	}
	redirect(w, r, next)
}

func (s *site) officePage(r *http.Request) (templ.Component, error) {
	products, p := paginate(web.PageURL(r).Query(), s.catalogue.Products)
	return officePage(s.frame(r, "Back office"), products, p), nil
}

// paymentNotice receives the payment service's own messages about charges. The service may repeat them: an order that is
// already paid ignores them.
func (s *site) paymentNotice(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 16<<10))
	if err != nil {
		http.Error(w, "the notice is too large", http.StatusRequestEntityTooLarge)
		return
	}
	if subtle.ConstantTimeCompare([]byte(r.Header.Get("X-Signature")), []byte(s.sign(body))) != 1 {
		http.Error(w, "the signature is wrong", http.StatusForbidden)
		return
	}
	var in Notice
	if err := json.Unmarshal(body, &in); err != nil {
		http.Error(w, "the notice is not valid JSON", http.StatusBadRequest)
		return
	}
	if _, err := Confirm.Tell(actors.AsServer(r.Context()), s.rt, Orders.Ref(in.Order), in.Receipt); err != nil {
		http.Error(w, "try again later", http.StatusServiceUnavailable)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (s *site) healthz(w http.ResponseWriter, r *http.Request) {
	if !s.rt.Ready() {
		http.Error(w, "starting", http.StatusServiceUnavailable)
		return
	}
	_, _ = io.WriteString(w, "ok\n")
}

// fail logs an error of a handler and shows the error page.
func (s *site) fail(w http.ResponseWriter, r *http.Request, err error) {
	s.log.Error("request failed", "path", r.URL.Path, "error", err)
	s.renderError(w, r, web.Fail(http.StatusInternalServerError, web.CodeInternal, "Please try again in a moment."))
}

// renderError writes the page for a request that cannot be served.
func (s *site) renderError(w http.ResponseWriter, r *http.Request, e *web.Error) {
	text := e.Text
	if e.Status == http.StatusForbidden && strings.HasPrefix(r.URL.Path, "/admin") {
		text = "Sign in to use the back office."
	}
	s.show(w, r, e.Status, errorPage(e.Status, text))
}

// show writes a page that contains no live components.
func (s *site) show(w http.ResponseWriter, r *http.Request, status int, page templ.Component) {
	w.Header().Set("Cache-Control", "no-store")
	templ.Handler(page, templ.WithStatus(status)).ServeHTTP(w, r)
}

// redirect sends the browser to another page after a form, or to one that depends on the visitor.
func redirect(w http.ResponseWriter, r *http.Request, to string) {
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, r, to, http.StatusSeeOther)
}

// securityHeaders allows scripts, styles and images of the shop's own files only, and keeps other sites from showing the
// shop in a frame.
func securityHeaders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "same-origin")
		next.ServeHTTP(w, r)
	})
}

//go:embed assets
var assets embed.FS

// assetDigest changes when an asset changes. It is part of the assets' addresses, so browsers may cache them forever.
var assetDigest = func() string {
	h := sha256.New()
	for _, name := range []string{"style.css", "icon.svg", "trend.js"} {
		file, err := assets.ReadFile("assets/" + name)
		if err != nil {
			panic(err) // the file is embedded
		}
		h.Write(file)
	}
	return hex.EncodeToString(h.Sum(nil)[:6])
}()

func asset(name string) string { return "/assets/" + assetDigest + "/" + name }

func serveAsset(w http.ResponseWriter, r *http.Request) {
	file, err := assets.ReadFile("assets/" + path.Base(chi.URLParam(r, "file")))
	if err != nil {
		http.NotFound(w, r)
		return
	}
	if chi.URLParam(r, "digest") == assetDigest {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	http.ServeContent(w, r, chi.URLParam(r, "file"), time.Time{}, bytes.NewReader(file))
}
