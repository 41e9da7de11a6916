package nats_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/bustest"
	"github.com/lockstep-go/lockstep/runtime/bus/nats"
)

func TestOpenRefusesMalformedURLsWithoutQuotingThem(t *testing.T) {
	for _, address := range []string{
		"nats://shop:hunter2@host.invalid:port", "nats://shop:hunter2%@host.invalid", "nats://shop:a/hunter2@host.invalid", "shop:hunter2",
		"nats://hunter2#1@host.invalid", "nats://hunter2/1@host.invalid", "nats://a.invalid, nats://shop:hunter2@b invalid", "nats://", " ", ",",
		"redis://:hunter2@host.invalid",
	} {
		b, err := nats.Open(address, nats.Config{})
		if err == nil {
			_ = b.Close()
		}
		if err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

func TestOpenAcceptsURLsAsTheyAreTyped(t *testing.T) {
	for _, address := range []string{` "` + server + "\"\n", server + ", " + server + ",", strings.TrimPrefix(server, "nats://")} {
		b, err := nats.Open(address, nats.Config{Subject: "lockstep_test_typed"})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = b.Close() })
		bustest.Listen(t, b)
	}
}
