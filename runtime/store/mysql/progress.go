package mysql

import (
	"context"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	chainRead     = declare("Chain")
	messageRelink = declare("MessageRelink")
	tailSet       = declare("TailSet")
)

// forgetActors limits the actors whose reports one transaction deletes. Each takes two round trips, and its turns wait meanwhile.
const forgetActors = 16

// ForgetReports implements store.ReportForgetter.
func (s *engine) ForgetReports(ctx context.Context, messages []store.Handled) (left []store.Handled, err error) {
	reports := mailbox.ByInstance(messages)
	for instances := range slices.Chunk(slices.Sorted(maps.Keys(reports)), forgetActors) {
		var busy []store.Handled
		err := s.write(ctx, "forget reports", func(w *work) (err error) {
			busy, err = w.forgetReports(instances, reports)
			return err
		})
		if err != nil {
			return messages, err
		}
		left = append(left, busy...)
	}
	return left, nil
}

// forgetReports deletes the reports of some instances. It returns those of the instances that another transaction has locked.
func (w *work) forgetReports(instances []string, reports map[string][]store.Handled) (busy []store.Handled, err error) {
	if err := w.lockInstances(instances); err != nil {
		return nil, err
	}
	var ids []string
	for _, id := range instances {
		i := w.Instance(id)
		if w.IsBusy(id) {
			busy = append(busy, reports[id]...)
		}
		if i == nil {
			continue
		}
		deleted, err := w.unlink(i, reports[id])
		if err != nil {
			return nil, err
		}
		ids = append(ids, deleted...)
	}
	return busy, w.deleteHistory(values(ids), nil, nil)
}

// unlink takes reports out of the chain of a locked instance, and returns those that are to be deleted.
func (w *work) unlink(i *mailbox.Instance, reports []store.Handled) ([]string, error) {
	u, err := mailbox.Unlink(i, reports, w.readChain)
	if err != nil {
		return nil, err
	}
	for _, m := range u.Relinked {
		if _, err := w.exec(messageRelink, m.Previous, m.ID); err != nil {
			return nil, err
		}
	}
	if u.Tail != i.Tail {
		_, err = w.exec(tailSet, u.Tail, i.ID)
	}
	return u.Deleted, err
}

// readChain is a mailbox.ChainReader.
func (w *work) readChain(from string, first int64) (page []mailbox.Link, err error) {
	err = w.all(chainRead, func(r row) error {
		page = append(page, mailbox.Link{ID: r.text(0), Previous: r.text(1), Sequence: r.int(2), Disposable: r.int(3) == 1})
		return nil
	}, from, first, mailbox.ChainPage)
	return page, err
}
