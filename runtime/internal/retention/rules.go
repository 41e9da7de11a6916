package retention

import "time"

// Ages are a runtime.Retention: how long things of one actor type are kept.
type Ages struct {
	Messages time.Duration // 0 is that of the Rules, negative is forever
	Actors   time.Duration // 0 and negative are forever
}

// Rules say how long things are kept.
type Rules struct {
	Messages time.Duration // finished ones; negative is forever
	Audit    time.Duration // entries of the audit log; 0 and negative are forever
	Types    map[string]Ages
}

// MessageAge returns how old a finished message of an actor type may become, or a negative age if it is kept forever. The history of
// destroyed actors, which has the type "", is deleted as early as any other.
func (r *Rules) MessageAge(typ string) time.Duration {
	if typ == "" {
		return r.ShortestMessageAge()
	}
	if own := r.Types[typ].Messages; own != 0 {
		return own
	}
	return r.Messages
}

// ShortestMessageAge returns the earliest age at which any message may be deleted, or a negative one if all are kept forever.
func (r *Rules) ShortestMessageAge() time.Duration {
	least := r.Messages
	for _, t := range r.Types {
		if t.Messages > 0 && (least < 0 || t.Messages < least) {
			least = t.Messages
		}
	}
	return least
}

// ActorAge returns how long an actor may be unused. It is not positive if actors of the type are kept forever.
func (r *Rules) ActorAge(typ string) time.Duration { return r.Types[typ].Actors }
