package origin_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/internal/origin"
)

func TestOfComparesWithTheHostHeader(t *testing.T) {
	o := origin.Origin{Scheme: "https", Host: "shop.example"}
	for host, want := range map[string]bool{"shop.example": true, "SHOP.example:443": true, "shop.example:80": false, "other.example": false} {
		if got := o.Of(host); got != want {
			t.Errorf("Of(%q) = %v, want %v", host, got, want)
		}
	}
}
