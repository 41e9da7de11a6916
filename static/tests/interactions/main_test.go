// Package interactions_test tests autosave, the combobox, lazy parts, questions, and other behavior that a template asks for.
package interactions_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
