package site

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

const defaultDatabase = "data/app.db"

// config has the settings. README.md describes their environment variables.
type config struct {
	addr    string // to listen on
	baseURL string // at which browsers reach the site, without a slash at its end
	// development is true if baseURL is on this machine. Only then may e-mails go to the terminal.
	development bool

	databaseURL   string
	keys          [][]byte // encrypt the tokens in pages
	mailer        mailer
	fileStore     files.Store
	clientAddress func(*http.Request) string // returns "" if a proxy hides the visitor's network address

	registration registrationPolicy

	statusPassword string // "" if there is no status page
	metricsAddr    string // "" if Prometheus gets no metrics

	// isCommand makes openApp leave the schema as it is, because an operator may run a command of a build that is not deployed.
	isCommand bool

	// singleOwner stops the polling for the work of other processes. Only tests set it, because it refuses the admin commands too.
	singleOwner bool

	test testConfig
}

// loadConfig reads the settings. It refuses those with which a deployed site would be unsafe.
func loadConfig(getenv func(string) string) (config, error) {
	base, err := parseBaseURL(cmp.Or(getenv("BASE_URL"), getenv("LOCKSTEP_DEV_URL")))
	if err != nil {
		return config{}, err
	}
	cfg := config{
		addr:        listenAddress(getenv),
		baseURL:     base.Scheme + "://" + base.Host,
		metricsAddr: strings.TrimSpace(getenv("METRICS_ADDR")),
		development: isLoopback(base.Hostname()),
		databaseURL: databaseURL(getenv),
	}
	cfg.mailer, err = loadMailer(getenv, cfg.development)
	if err != nil {
		return config{}, err
	}
	cfg.clientAddress, err = web.ClientAddress(getenv)
	if err != nil {
		return config{}, err
	}
	cfg.registration, err = loadRegistrationPolicy(getenv, cfg.development)
	if err != nil {
		return config{}, err
	}
	cfg.statusPassword, err = loadStatusPassword(getenv)
	if err != nil {
		return config{}, err
	}
	cfg.keys, err = loadKeys(getenv, cfg)
	if err != nil {
		return config{}, err
	}
	cfg.fileStore, err = loadFileStore(getenv, cfg)
	if err != nil {
		return config{}, err
	}
	return cfg, nil
}

func (c config) isHTTPS() bool {
	return strings.HasPrefix(c.baseURL, "https://")
}

func databaseURL(getenv func(string) string) string {
	return cmp.Or(strings.TrimSpace(getenv("DATABASE_URL")), defaultDatabase)
}

// listenAddress returns ADDR, or else all interfaces with the PORT that hosting platforms set.
func listenAddress(getenv func(string) string) string {
	if addr := getenv("ADDR"); addr != "" {
		return addr
	}
	if port := getenv("PORT"); port != "" {
		return ":" + port
	}
	return "127.0.0.1:8080"
}

// parseBaseURL checks the site's public address. Links in e-mails begin with it, because a request's Host header is the sender's choice.
func parseBaseURL(text string) (*url.URL, error) {
	const advice = "set it to the address at which browsers reach the site, such as https://example.com or http://127.0.0.1:8080"
	if text == "" {
		return nil, errors.New("BASE_URL is not set: use make dev, or " + advice)
	}
	base, err := url.Parse(strings.TrimSuffix(strings.TrimSpace(text), "/"))
	if err != nil || base.Hostname() == "" || base.RequestURI() != "/" {
		return nil, fmt.Errorf("BASE_URL is %q, and must be a scheme and a host: %s", text, advice)
	}
	isLocalHTTP := base.Scheme == "http" && isLoopback(base.Hostname())
	if base.Scheme != "https" && !isLocalHTTP {
		return nil, fmt.Errorf("BASE_URL is %q, and must begin with https:// unless it is on this machine", text)
	}
	return base, nil
}

func isLoopback(host string) bool {
	return host == "localhost" || strings.HasSuffix(host, ".localhost") || net.ParseIP(host).IsLoopback()
}

// loadKeys returns the keys in SECRET_KEYS, or else those of a file. All processes need the same keys, so the file is used only if they
// share a folder: beside a SQLite database, or in development.
func loadKeys(getenv func(string) string, cfg config) ([][]byte, error) {
	keys := bytes.Fields([]byte(getenv("SECRET_KEYS")))
	if len(keys) > 0 {
		return keys, nil
	}
	if !isPostgres(cfg.databaseURL) {
		file, err := sqlite.File(cfg.databaseURL)
		if err != nil {
			return nil, fmt.Errorf("read DATABASE_URL: %w", err)
		}
		return readKeyFile(filepath.Dir(file))
	}
	if cfg.development {
		return readKeyFile(filepath.Dir(defaultDatabase))
	}
	return nil, errors.New("SECRET_KEYS is not set: on PostgreSQL, give all processes the same key from openssl rand -hex 32")
}

// readKeyFile returns the keys in a folder's secret.key, which it creates if it is missing.
func readKeyFile(folder string) ([][]byte, error) {
	file := filepath.Join(folder, "secret.key")
	_, err := os.Stat(file)
	if errors.Is(err, fs.ErrNotExist) {
		err = createKeyFile(file)
	}
	if err != nil {
		return nil, fmt.Errorf("SECRET_KEYS is not set: %w", err)
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("SECRET_KEYS is not set: %w", err)
	}
	keys := bytes.Fields(content)
	if len(keys) == 0 {
		return nil, fmt.Errorf("SECRET_KEYS is not set, and %s is empty: delete it to get a new key", file)
	}
	return keys, nil
}

// createKeyFile writes a draft and links it into place. If two processes start together, both then read the whole key of the first one.
func createKeyFile(file string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	draft := file + "." + rand.Text()
	if err := os.WriteFile(draft, []byte(rand.Text()+rand.Text()), 0o600); err != nil {
		return err
	}
	err := os.Link(draft, file)
	if errors.Is(err, fs.ErrExist) {
		err = nil
	}
	return errors.Join(err, os.Remove(draft))
}
