package sqlite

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

// ForgetReports implements store.ReportForgetter.
func (s *engine) ForgetReports(ctx context.Context, messages []store.Handled) (left []store.Handled, err error) {
	reports := mailbox.ByInstance(messages)
	err = s.write(ctx, "forget reports", func(w *work) error {
		if err := w.loadInstances(slices.Collect(maps.Keys(reports)), nil); err != nil {
			return err
		}
		for id, i := range w.Instances() {
			if err := w.forgetReports(i, reports[id]); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return messages, err
	}
	return nil, nil
}

func (w *work) forgetReports(i *mailbox.Instance, reports []store.Handled) error {
	deleted, err := w.unlink(i, reports)
	if err != nil {
		return err
	}
	for _, id := range deleted {
		if _, err := w.exec(sweep, id); err != nil {
			return err
		}
	}
	return nil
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
