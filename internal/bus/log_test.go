package bus_test

import (
	"bytes"
	"context"
	"errors"
	"log"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/internal/bus"
)

func TestNilLoggerIsTheDefault(t *testing.T) {
	var text bytes.Buffer
	before, out, flags := slog.Default(), log.Writer(), log.Flags()
	slog.SetDefault(slog.New(slog.NewTextHandler(&text, nil)))
	t.Cleanup(func() {
		slog.SetDefault(before)
		log.SetOutput(out) // which SetDefault changed
		log.SetFlags(flags)
	})
	synctest.Test(t, func(t *testing.T) {
		gatherer := bus.NewGatherer(nil, func(context.Context, []byte) error { return errors.New("no server to send to") })
		gatherer.Publish("p", bus.Hint{Kind: bus.Missed})
		gatherer.Close()
		ctx, stop := context.WithCancel(t.Context())
		if err := bus.ListenWithReconnect(ctx, nil, func(context.Context) error {
			if strings.Contains(text.String(), "no server to listen to") {
				stop()
			}
			return errors.New("no server to listen to")
		}); err != nil {
			t.Error(err)
		}
	})
	if !strings.Contains(text.String(), "no server to send to") || !strings.Contains(text.String(), "no server to listen to") {
		t.Errorf("the default logger got %q", text.String())
	}
}
