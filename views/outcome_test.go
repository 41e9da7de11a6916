package views_test

import (
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

func TestFieldThatJoinsItsFormByAttributeIsNotAbsent(t *testing.T) {
	const page = `<body><input type="checkbox" name="before" form="bulk"><form id="bulk" data-ls-form="f"></form>
		<input type="checkbox" name="after" form="bulk"><input name="other" form="search"><input name="loose"></body>`
	outcome := viewserver.Outcome{Form: "f", Problems: []actors.Problem{{Field: "before"}, {Field: "after"}, {Field: "other"}, {Field: "loose"}}}
	if _, _, absent := viewserver.Views.Reveal(&outcome, []byte(page)); !slices.Equal(absent, []string{"other", "loose"}) {
		t.Errorf("absent are %q", absent)
	}
}
