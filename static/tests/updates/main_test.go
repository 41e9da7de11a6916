// Package updates_test tests how a page changes into newer HTML: scopes, revisions, lists, the morph, the merge and pending changes.
package updates_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
