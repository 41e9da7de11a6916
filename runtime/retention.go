package runtime

import (
	"time"

	"github.com/lockstep-go/lockstep/runtime/internal/retention"
)

// Forever is a retention that deletes nothing.
const Forever time.Duration = -1

// Retention overrides how long the messages and actors of one type are kept.
type Retention struct {
	// Messages is for finished ones; zero is Config.MessageRetention, Forever keeps them all.
	Messages time.Duration
	// Actors is how long an actor may be unused until it is destroyed; zero and Forever keep them all. A message counts as a use, a read
	// does not. An actor never expires while it is active or paused, or has an unfinished run, unfinished messages, reminders,
	// undelivered outbox entries or dead letters.
	Actors time.Duration
}

// retentionRules returns how long things are kept.
func (c *Config) retentionRules() retention.Rules {
	rules := retention.Rules{Messages: c.MessageRetention, Audit: c.AuditRetention, Types: map[string]retention.Ages{}}
	for typ, own := range c.Retention {
		rules.Types[typ] = retention.Ages(own)
	}
	return rules
}
