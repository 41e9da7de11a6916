package mysql

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/address"
	"github.com/lockstep-go/lockstep/internal/store"
)

const notADSN = `it must be like "user:password@tcp(host:3306)/database?parameter=value" or "mysql://user:password@host:3306/database"; ` +
	"in a URL, characters such as : / ? # @ % of a user or password are written as %XX"

// networkPattern finds the network in the driver's format.
var networkPattern = regexp.MustCompile(`(^|@)(tcp[46]?|unix)\(`)

func invalid(reason string) error { return &store.InvalidDSN{Dialect: "mysql", Reason: reason} }

// parseDSN returns the configuration of a DSN in the driver's format or of a URL. The error is a *store.InvalidDSN.
func parseDSN(dsn string) (c *mysql.Config, err error) {
	dsn = address.Trim(dsn)
	scheme, rest := address.CutScheme(dsn)
	scheme, _, _ = strings.Cut(scheme, "+") // as in mysql+pymysql
	rest, isURL := strings.CutPrefix(rest, "//")
	isOurs, hasNetwork := scheme == "mysql" || scheme == "mariadb", networkPattern.MatchString(rest)
	switch {
	case isURL && isOurs && hasNetwork: // as migration tools write it
		c, err = parseDriverFormat(rest)
	case isURL && isOurs:
		c, err = parseURL(rest)
	case isURL && (scheme == "postgres" || scheme == "postgresql" || scheme == "sqlite" || scheme == "file"):
		err = invalid(notADSN)
	default: // the scheme is a user, whose password may begin with slashes
		c, err = parseDriverFormat(dsn)
	}
	switch {
	case err != nil:
		return nil, err
	case c.DBName == "":
		return nil, invalid("it names no database")
	case strings.ContainsAny(c.Net, ":/ ") || strings.Contains(c.User, "=") && strings.HasPrefix(c.Passwd, "//") || networkPattern.MatchString(c.DBName):
		return nil, invalid(notADSN) // errors would quote the parts of the password that the driver has put there
	}
	return c, nil
}

func parseDriverFormat(dsn string) (c *mysql.Config, err error) {
	defer func() {
		if recover() != nil { // the driver panics for the parameter strict
			c, err = nil, invalid("the driver does not accept its parameters")
		}
	}()
	if c, err = mysql.ParseDSN(dsn); err != nil {
		return nil, invalid(notADSN)
	}
	return c, nil
}

// parseURL reads what follows "mysql://". It refuses parameters of other clients, such as ssl-mode: ignoring one could turn TLS off.
func parseURL(rest string) (*mysql.Config, error) {
	u, err := url.Parse("mysql://" + rest)
	if err != nil || strings.Contains(rest, "#") {
		return nil, invalid(notADSN)
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil || strings.Contains(u.EscapedPath(), "@") {
		return nil, invalid(notADSN)
	}
	password, _ := u.User.Password()
	user, password := cmp.Or(u.User.Username(), query.Get("user")), cmp.Or(password, query.Get("password"))
	query.Del("user")
	query.Del("password")
	c, err := parseDriverFormat("tcp(" + u.Host + ")/" + strings.TrimPrefix(u.EscapedPath(), "/") + "?" + query.Encode())
	if err != nil {
		return nil, err
	}
	if len(c.Params) > 0 {
		return nil, invalid("a URL may only have the parameters of github.com/go-sql-driver/mysql, such as tls=true, and no session variables")
	}
	c.User, c.Passwd = user, password
	return c, nil
}
