package hub

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/pace"
)

// logRate limits equal log lines. One subscribe can have thousands of scopes that fail in the same way.
var logRate = pace.Limit{Every: 10 * time.Second, Burst: 3}

// maxLogKinds is how many different lines a limitedLog remembers.
const maxLogKinds = 1000

// limitedLog is a slog.Handler that leaves out lines beyond logRate. Lines are equal if they differ only in their error and stack. The
// next line that is written has the number of those that were left out, in the attribute "omitted".
type limitedLog struct {
	slog.Handler

	mu    sync.Mutex
	kinds map[string]*logKind
}

// logKind counts equal lines.
type logKind struct {
	written pace.Meter
	omitted int
}

// Handle implements slog.Handler.
func (l *limitedLog) Handle(ctx context.Context, r slog.Record) error {
	omitted, ok := l.admit(kindOf(r))
	if !ok {
		return nil
	}
	if omitted > 0 {
		r = r.Clone()
		r.AddAttrs(slog.Int("omitted", omitted))
	}
	return l.Handler.Handle(ctx, r)
}

// admit counts a line and reports whether it is written. If so, it returns how many were left out before it.
func (l *limitedLog) admit(kind string) (omitted int, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.kinds[kind]
	if k == nil {
		if l.kinds == nil || len(l.kinds) == maxLogKinds {
			l.kinds = map[string]*logKind{}
		}
		k = &logKind{}
		l.kinds[kind] = k
	}
	if !k.written.Allow(logRate) {
		k.omitted++
		return 0, false
	}
	omitted, k.omitted = k.omitted, 0
	return omitted, true
}

// kindOf returns what equal lines have in common.
func kindOf(r slog.Record) string {
	parts := []string{r.Message}
	r.Attrs(func(a slog.Attr) bool {
		if a.Key != "error" && a.Key != "stack" {
			parts = append(parts, a.String())
		}
		return true
	})
	return strings.Join(parts, " ")
}
