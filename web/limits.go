package web

import (
	"cmp"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/views"
)

// This file has the limits that keep a request cheap until it is allowed (S36, S37).

const (
	checkWindow = 10 * time.Second // of Config.MaxChecks
	// unknownShares is how many times a limit applies to all visitors together who have neither an identity nor an address.
	unknownShares = 50
)

var (
	textTooManyBytes  = texts.New("This request is too large. The limit is {example} bytes.")
	textTooManyValues = texts.New("This form has too many values. The limit is {example}.")
	textLongName      = texts.New("The name of a field is too long. The limit is {example} bytes.")
	textTooManyChecks = texts.New("Your entries were checked too often. The limit is {example} times in ten seconds. Please try again in a moment.")
)

// formLimits is what a process has counted for the limits of its forms.
type formLimits struct {
	warned sync.Map // has the settings that were logged

	mu     sync.Mutex
	start  time.Time // of the window
	checks map[visitor]int64
}

// visitor is a sender of requests for whom the limits count. At most one field is set.
type visitor struct{ principal, stranger string }

func (l *Live) visitorOf(r *http.Request) visitor {
	who := l.cfg.Identify(r)
	if who.Principal != "" {
		return visitor{principal: who.Principal}
	}
	address := l.cfg.Address
	if address == nil {
		address = realtime.ClientAddress
	}
	return visitor{stranger: cmp.Or(address(r), who.Session)} // a visitor can get any number of sessions, so the address counts first
}

// shares returns how many times a limit applies to the visitor.
func (v visitor) shares() int64 {
	if v == (visitor{}) {
		return unknownShares
	}
	return 1
}

// limitChecks counts a request that has its entries checked, and returns an error if the visitor exceeds Config.MaxChecks.
func (p *post) limitChecks() error {
	who := p.live.visitorOf(p.r)
	limit := int64(p.live.cfg.MaxChecks) * who.shares()
	if p.live.limits.countCheck(who) <= limit {
		return nil
	}
	e := p.exceeded("MaxChecks", limit, textTooManyChecks)
	e.Status, e.Code, e.RetryAfter = http.StatusTooManyRequests, CodeBusy, checkWindow
	return e
}

// countCheck counts a request, and returns how many the visitor has made in the window.
func (l *formLimits) countCheck(who visitor) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now := time.Now(); l.checks == nil || now.Sub(l.start) >= checkWindow {
		l.start, l.checks = now, map[visitor]int64{}
	}
	l.checks[who]++
	return l.checks[who]
}

// mostValues returns the number of values at which the reading of a form ends. A request that removes a row may have that many, so that
// a form which has outgrown Config.MaxValues can shrink again.
func (p *post) mostValues() int { return p.live.cfg.MaxValues + min(p.live.cfg.MaxValues, 10_000) }

// limitForm returns an error if the form exceeds Config.MaxValues or Config.MaxNameBytes.
func (p *post) limitForm() error {
	limit, count := p.live.cfg.MaxValues, 0
	if p.kind() == rendering && strings.HasPrefix(p.form.Get(views.FieldRerender), form.RemoveRow) {
		limit = p.mostValues()
	}
	for name, values := range p.form {
		if err := p.limitName(name); err != nil {
			return err
		}
		count += len(values)
	}
	if count > limit {
		return p.tooManyValues()
	}
	return nil
}

func (p *post) tooManyValues() error {
	return p.exceeded("MaxValues", int64(p.live.cfg.MaxValues), textTooManyValues)
}

func (p *post) limitName(name string) error {
	if limit := p.live.cfg.MaxNameBytes; len(name) > limit {
		return p.exceeded("MaxNameBytes", int64(limit), textLongName)
	}
	return nil
}

// exceeded returns a 413 whose text names the limit of a setting.
func (p *post) exceeded(setting string, limit int64, text string) *Error {
	p.warnAboutLimit(setting, limit)
	return &Error{
		Status: http.StatusRequestEntityTooLarge, Code: CodeTooLarge, Text: text, example: strconv.FormatInt(limit, 10),
		Cause: fmt.Errorf("the request exceeds web.Config.%s, which is %d", setting, limit),
	}
}

// warnAboutLimit logs the first request that exceeds a setting.
func (p *post) warnAboutLimit(setting string, limit int64) {
	if _, logged := p.live.limits.warned.LoadOrStore(setting, nil); !logged {
		p.live.log.WarnContext(p.r.Context(), "a request to a form exceeds a limit; further ones are not logged",
			"setting", "web.Config."+setting, "limit", limit, "handler", p.what, "route", routeOf(p.r))
	}
}
