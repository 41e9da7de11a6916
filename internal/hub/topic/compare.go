package topic

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// notifiedWithin is how long a broadcast may take to arrive before a comparison treats it as lost.
const notifiedWithin = 50 * time.Millisecond

// comparison is a topic whose revision in the database is not the one that it followed.
type comparison struct {
	topic    *Topic
	followed actors.Stamp // before the database was read
	found    untyped.Progress
}

// comparedAt is what a topic had followed when a comparison found nothing new, and the version of the database.
type comparedAt struct {
	version  int64 // 0: not known
	followed actors.Stamp
	covered  int64
	shown    int64 // the last broadcast in the newest snapshot
}

// at returns what a comparison of the topic with this version of the database would compare; t.mu is held.
func (t *Topic) at(version int64) comparedAt {
	at := comparedAt{version: version, followed: t.followed, covered: t.covered}
	if t.latest != nil {
		at.shown = t.latest.Snapshot.Broadcast
	}
	return at
}

// Compare reads the last broadcast of every topic's actor and updates the topics that missed one. Notifications can be lost, and so can
// the newest commits of a database. It reads nothing if no page is open, and skips topics whose last comparison would only be repeated.
func (ts *Topics) Compare(ctx context.Context) error {
	topics := slices.DeleteFunc(ts.list(), (*Topic).IsQuery)
	if len(topics) == 0 {
		return nil
	}
	var version int64
	err := guard.Call(ctx, ts.cfg.Timeout, func(ctx context.Context) (err error) {
		version, err = ts.cfg.Source.DataVersion(ctx)
		return err
	})
	if err != nil {
		return err
	}
	if version != 0 {
		topics = slices.DeleteFunc(topics, func(t *Topic) bool {
			t.mu.Lock()
			defer t.mu.Unlock()
			return t.compared == t.at(version)
		})
	}
	var behind, silent []comparison
	for len(topics) > 0 {
		n := min(len(topics), maxBatch)
		b, s, err := ts.compare(ctx, topics[:n], version)
		if err != nil {
			return err
		}
		behind, silent = append(behind, b...), append(silent, s...)
		topics = topics[n:]
	}
	if len(behind) > 0 {
		select {
		case <-time.After(notifiedWithin):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	for _, c := range behind {
		c.topic.missed(c)
	}
	return ts.compareSilent(ctx, silent)
}

// compare returns the topics that have not followed the last broadcast, and those whose state was committed without one. The database
// has this version or a newer one.
func (ts *Topics) compare(ctx context.Context, topics []*Topic, version int64) (behind, silent []comparison, err error) {
	found := make([]comparison, len(topics))
	shown := make([]int64, len(topics))
	for i, t := range topics {
		t.mu.Lock()
		found[i] = comparison{topic: t, followed: t.followed}
		shown[i] = t.at(version).shown
		t.mu.Unlock()
	}
	stamps, err := ts.stamps(ctx, topics)
	if err != nil {
		return nil, nil, err
	}
	for i, c := range found {
		c.found = stamps[i]
		t := c.topic
		t.mu.Lock()
		switch {
		case t.current == nil || t.followed != c.followed: // it moved during the read: the next comparison decides
		case !sameBroadcast(t.followed, c.found.Stamp), c.found.Revision < shown[i]:
			behind = append(behind, c)
		default:
			if t.followed.Message == "" {
				t.followed.Message = c.found.Message
			}
			if c.found.Committed > t.covered {
				silent = append(silent, c)
			} else {
				t.compared = t.at(version)
			}
		}
		t.mu.Unlock()
	}
	return behind, silent, nil
}

// stamps reads the last broadcast and the revision of each topic's actor.
func (ts *Topics) stamps(ctx context.Context, topics []*Topic) (stamps []untyped.Progress, err error) {
	of := make([]actors.Address, len(topics))
	for i, t := range topics {
		of[i] = t.Actor
	}
	err = guard.Call(ctx, ts.cfg.Timeout, func(ctx context.Context) (err error) {
		stamps, err = ts.cfg.Source.Stamps(ctx, of)
		return err
	})
	if err == nil && len(stamps) != len(of) {
		err = fmt.Errorf("asked for %d stamps, got %d", len(of), len(stamps))
	}
	return stamps, err
}

// missed updates the topic, unless the broadcast has arrived after all.
func (t *Topic) missed(c comparison) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.current == nil || t.followed != c.followed || t.inbox.reaches(c.found.Stamp) {
		return
	}
	t.topics.cfg.Metrics.Count("gaps", "comparison", 1)
	t.compareAll()
}

// compareSilent handles commits without a broadcast. They changed nothing that pages can follow in the build which committed them. If
// another build runs too, it may be something that this build shows.
func (ts *Topics) compareSilent(ctx context.Context, silent []comparison) error {
	if len(silent) == 0 {
		return nil
	}
	mixed, err := ts.mixed(ctx)
	if err != nil {
		return err
	}
	for _, c := range silent {
		t := c.topic
		t.mu.Lock()
		switch {
		case t.current == nil || t.followed.Instance != c.found.Instance:
		case mixed:
			ts.cfg.Metrics.Count("gaps", "silent", 1)
			t.compareAll()
		default:
			t.covered = max(t.covered, c.found.Committed)
		}
		t.mu.Unlock()
	}
	return nil
}

// mixed reports whether processes of different builds use the database.
func (ts *Topics) mixed(ctx context.Context) (mixed bool, err error) {
	err = guard.Call(ctx, ts.cfg.Timeout, func(ctx context.Context) (err error) {
		mixed, err = ts.cfg.Source.Mixed(ctx)
		return err
	})
	return mixed, err
}
