package preload_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/preload"
)

func readFor(t *testing.T, log *preload.Log) *preload.Answers {
	return &preload.Start([]*preload.Log{log}, func(read func(context.Context) error) { _ = read(t.Context()) })[0]
}

// The role changes after Start. A check may use the earlier one only if nothing else has shown the page the new one.
func TestAnswerCountsUntilThePageHasANewerOne(t *testing.T) {
	type page struct {
		log  preload.Log
		get  func(context.Context)
		ends func()
	}
	for name, c := range map[string]struct {
		meanwhile func(*testing.T, *page)
		want      string
	}{
		"nothing happens":     {func(*testing.T, *page) {}, "owner"},
		"the answer is old":   {func(*testing.T, *page) { time.Sleep(2 * time.Second) }, "member"},
		"the check has ended": {func(_ *testing.T, p *page) { p.ends() }, "member"},
		"the page subscribes": {func(t *testing.T, p *page) { p.get(p.log.Context(t.Context())) }, "member"},
		"a request reads":     {func(t *testing.T, p *page) { p.get(t.Context()) }, "owner"},
		"a later round reads": {func(t *testing.T, p *page) { readFor(t, &p.log) }, "member"},
	} {
		synctest.Test(t, func(t *testing.T) {
			role := "owner"
			roles := &preload.Reader{Read: func(context.Context, []any) ([]any, error) { return []any{role}, nil }}
			p := &page{get: func(ctx context.Context) { _, _ = roles.Get(ctx, "ada") }}
			ctx := p.log.Context(t.Context())
			p.get(ctx)
			answers := readFor(t, &p.log)
			role = "member"
			ctx, p.ends = answers.Lend(ctx)
			c.meanwhile(t, p)
			if got, err := roles.Get(ctx, "ada"); got != c.want || err != nil {
				t.Errorf("%s: got %v, %v, want %s", name, got, err, c.want)
			}
		})
	}
}
