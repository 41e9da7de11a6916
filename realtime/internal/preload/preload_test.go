package preload_test

import (
	"context"
	"testing"

	"github.com/lockstep-go/lockstep/realtime/internal/preload"
)

// The role changes after Read. A check may use the earlier one only if nothing else has shown the page the new one.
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
		"the check has ended": {func(_ *testing.T, p *page) { p.ends() }, "member"},
		"the page subscribes": {func(t *testing.T, p *page) { p.get(p.log.Context(t.Context())) }, "member"},
		"a request reads":     {func(t *testing.T, p *page) { p.get(t.Context()) }, "owner"},
		"a later round reads": {func(t *testing.T, p *page) { _, _ = preload.Read(t.Context(), []*preload.Log{&p.log}) }, "member"},
	} {
		t.Run(name, func(t *testing.T) {
			role := "owner"
			roles := &preload.Reader{Read: func(context.Context, []any) ([]any, error) { return []any{role}, nil }}
			p := &page{get: func(ctx context.Context) { _, _ = roles.Get(ctx, "ada") }}
			ctx := p.log.Context(t.Context())
			p.get(ctx)
			answers, err := preload.Read(t.Context(), []*preload.Log{&p.log})
			if err != nil {
				t.Fatal(err)
			}
			role = "member"
			ctx, p.ends = answers[0].Lend(ctx)
			c.meanwhile(t, p)
			if got, err := roles.Get(ctx, "ada"); got != c.want || err != nil {
				t.Errorf("got %v, %v, want %s", got, err, c.want)
			}
		})
	}
}
