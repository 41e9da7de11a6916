// Package connection_test tests the socket, long polling, the protocol, the notice, and open pages during a deploy.
package connection_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
