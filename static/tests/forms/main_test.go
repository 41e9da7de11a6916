// Package forms_test tests what a form does apart from its submit: validation, steps, rendering again, edits and their conflicts.
package forms_test

import (
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }
