// Shop is a complete small shop built with Lockstep: live stock, carts that reserve goods for half an hour, a checkout
// against a payment service that may be slow or fail, and a back office. Start it with
//
//	go run ./examples/shop
//
// and open http://127.0.0.1:8080 in two windows. The operators' commands work on the same database, also while the shop
// is running:
//
//	go run ./examples/shop admin status
package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"strings"

	"github.com/alexedwards/scs/sqlite3store"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// config holds the settings from flags and environment variables.
type config struct {
	addr      string
	origin    string // public address of the shop if it is behind a proxy, such as https://shop.example
	db        string
	catalogue string
	payments  PaymentMode // "" keeps the mode that was set in the back office
	password  string      // administrator's password; "" generates one
	oldSecret string      // with which the first version of the shop signed its cookies; "" looks for its file
	admin     []string    // arguments after the word admin; nil starts the shop
	demo      bool        // offer the public demo
	worker    bool        // this process is a worker of the demo
}

func main() {
	ctx := runtime.ShutdownContext()
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	cfg, err := parseConfig(os.Args[1:], os.Getenv, os.Stderr)
	if errors.Is(err, flag.ErrHelp) {
		os.Exit(2)
	}
	code := 0
	switch {
	case err != nil:
	case cfg.admin != nil:
		code, err = runAdmin(ctx, cfg, os.Stdout, os.Stderr, log)
	case cfg.worker:
		err = runWorker(ctx, cfg, os.Stdin, log)
	default:
		err = run(ctx, cfg, os.Stdout, log)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "shop:", err)
		code = 1
	}
	os.Exit(code)
}

// parseConfig reads the flags. The default of a flag -name can be set by the environment variable SHOP_NAME.
func parseConfig(args []string, getenv func(string) string, usage io.Writer) (config, error) {
	var cfg config
	var payments string
	flags := flag.NewFlagSet("shop", flag.ContinueOnError)
	flags.SetOutput(usage)
	add := func(value *string, name, preset, help string) {
		env := "SHOP_" + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
		flags.StringVar(value, name, preset, help+" ($"+env+")")
		*value = cmp.Or(getenv(env), preset) // not the flag's default, which the usage prints: it may be a password
	}
	add(&cfg.addr, "addr", "127.0.0.1:8080", "address to listen on")
	add(&cfg.origin, "origin", "", "public address if the shop is behind a proxy, for example https://shop.example")
	add(&cfg.db, "db", "sqlite:shop.db", "database: sqlite:PATH or sqlite::memory:")
	add(&cfg.catalogue, "catalogue", "", "JSON file with products, instead of the built-in catalogue")
	add(&payments, "payments", "", "behavior of the payment service: normal, slow, fail, twice or lost")
	add(&cfg.password, "admin-password", "", "password of the back office; if empty, the shop generates and prints one")
	flags.BoolVar(&cfg.demo, "demo", false, "start worker processes, and let EVERY visitor watch and kill them at /demo")
	if err := flags.Parse(args); err != nil {
		return cfg, err
	}
	cfg.oldSecret = getenv("SHOP_KEY") // not a flag, because other users of the machine can read those
	switch {
	case flags.Arg(0) == "admin":
		cfg.admin = append([]string{}, flags.Args()[1:]...)
	case flags.Arg(0) == "worker":
		cfg.worker = true
	case cfg.demo && cfg.db == "sqlite::memory:":
		return cfg, errors.New("the workers of -demo need a database in a file")
	case flags.NArg() > 0:
		return cfg, fmt.Errorf("unknown argument %q", flags.Arg(0))
	}
	if payments != "" {
		var err error
		if cfg.payments, err = parsePaymentMode(payments); err != nil {
			return cfg, err
		}
	}
	return cfg, nil
}

// run opens the shop and serves it until ctx ends.
func run(ctx context.Context, cfg config, out io.Writer, log *slog.Logger) error {
	path, err := cfg.databasePath()
	if err != nil {
		return err
	}
	catalogue, err := openCatalogue(cfg.catalogue)
	if err != nil {
		return err
	}

	// The payment service would be another company's. Here it runs in the same process, behind HTTP.
	ledgerPath := path + ".payments"
	if path == ":memory:" {
		ledgerPath = ""
	}
	ledger, err := openLedger(ledgerPath)
	if err != nil {
		return err
	}
	defer ledger.Close()
	gateway, err := openGateway(ledger, PaymentsNormal, log)
	if err != nil {
		return err
	}
	defer gateway.Close()

	db, store, err := openDatabase(ctx, path)
	if err != nil {
		return err
	}
	defer db.Close()
	defer store.Close()
	rt, err := runtime.Open(ctx, store, runtimeConfig(newPaymentClient(gateway.url, gateway.secret), log))
	if err != nil {
		return fmt.Errorf("open runtime: %w", err)
	}
	defer rt.Close()
	if err := seed(ctx, rt, catalogue); err != nil {
		return err
	}
	if err := adoptOrders(ctx, db, rt); err != nil {
		return fmt.Errorf("adopt old orders: %w", err)
	}
	mode, err := setPayments(ctx, rt, cfg.payments)
	if err != nil {
		return err
	}
	gateway.SetMode(mode)

	if cfg.password == "" {
		cfg.password = rand.Text()
		fmt.Fprintln(out, "back office password:", cfg.password)
	}
	key, err := pageKey(ctx, db)
	if err != nil {
		return err
	}
	sessions := sqlite3store.New(db)
	defer sessions.StopCleanup()
	s, err := newSite(cfg, catalogue, rt, newSessions(sessions, cfg.origin, log), key, gateway.Sign, log)
	if err != nil {
		return err
	}
	if s.oldCookies, err = openOldCookieKey(cfg.oldSecret, path); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", cfg.addr)
	if err != nil {
		return err
	}
	address := localAddress(listener.Addr())
	gateway.NotifyAt(address + "/payments/notice")
	fmt.Fprintln(out, "listening on", address)
	fmt.Fprintln(out, "dashboard:", address+"/ops")
	if cfg.demo {
		var stop func()
		s.workers, stop = startWorkers(ctx, cfg, gateway.url, gateway.secret, log)
		defer stop()
		fmt.Fprintln(out, "public demo:", address+"/demo")
	}
	return s.live.ServeListener(ctx, listener, s.routes())
}

// runtimeConfig describes the shop's actors and live queries to the runtime. The shop and the operators' commands use the same one.
func runtimeConfig(payments *PaymentClient, log *slog.Logger) runtime.Config {
	return runtime.Config{
		InstallTriggers: true,
		Effects:         payments.Executors(),
		Policy:          policy,
		Logger:          log,
		Journal:         map[string]runtime.Journal{Orders.Name(): {Revisions: 50}}, // the dashboard shows what each message changed
	}
}

// runAdmin runs an operator's command on the shop's database and returns its exit code. Anyone who can run this program on the
// database file is an operator. A request from the network never is.
func runAdmin(ctx context.Context, cfg config, out, problems io.Writer, log *slog.Logger) (code int, err error) {
	if len(cfg.admin) == 0 || cfg.admin[0] == "help" {
		return admin.Command(ctx, nil, cfg.admin, out, problems), nil
	}
	path, err := cfg.databasePath()
	if err != nil {
		return 0, err
	}
	if path == ":memory:" {
		return 0, errors.New("a database in memory can only be used by the process that created it")
	}
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return 0, fmt.Errorf("database %s does not exist; name it as you do for the shop: shop -db sqlite:PATH admin …, or $SHOP_DB", path)
	} else if err != nil {
		return 0, err
	}
	store, err := sqlite.Open(ctx, path, sqlite.Config{NoUpgrade: true})
	if err != nil {
		return 0, fmt.Errorf("open database: %w", err)
	}
	defer store.Close()
	// This runtime is never run, so it performs no effects and needs no address of the payment service.
	settings := runtimeConfig(newPaymentClient("", ""), log)
	settings.InstallTriggers = false // a command leaves the schema as it is
	rt, err := runtime.Open(ctx, store, settings)
	if err != nil {
		return 0, fmt.Errorf("open runtime: %w", err)
	}
	defer rt.Close()
	return admin.Command(asOperator(ctx), rt, cfg.admin, out, problems), nil
}

// databasePath returns the path in the setting -db.
func (c config) databasePath() (string, error) {
	address := strings.TrimSpace(c.db)
	if path, ok := strings.CutPrefix(address, "sqlite:"); !ok || path == "" {
		return "", errors.New("invalid database: write it like sqlite:shop.db") // the address of a server has a password
	}
	return sqlite.File(address)
}

// localAddress returns the URL at which this machine reaches a listener.
func localAddress(a net.Addr) string {
	host, port, err := net.SplitHostPort(a.String())
	if err != nil {
		return "http://" + a.String()
	}
	if ip := net.ParseIP(host); ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	return "http://" + net.JoinHostPort(host, port)
}
