// Package submits_test tests the states, order and keys of submits and their answers, also if htmx or Turbo sends them.
package submits_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
