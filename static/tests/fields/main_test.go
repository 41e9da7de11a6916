// Package fields_test tests what the user has entered: its way through updates, answers and the history, also in rows and hidden inputs.
package fields_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
