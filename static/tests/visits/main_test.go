// Package visits_test tests links and GET forms that do not leave the document, the history, and lists that load further pages.
package visits_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
