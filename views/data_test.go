package views_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func TestR46_HostileDataStaysText(t *testing.T) {
	hostile := `</template><script>alert(1)</script>&lt;"'` + "\u2028"
	s := carts("a", Cart{Lines: map[string]int{hostile: 1}})
	text := render(t, s, Viewer{}, cart("a", templ.Raw("<hr>"), Chart))
	f, err := push(t, pusher(t, s), s, actors.Address{Type: "cart", ID: "a"}, wire.Target{Component: "chart"}, Viewer{})
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`<template data-ls="[\w-]{22}" data-ls-data="chart">([^<&]*)</template>`).FindStringSubmatch(text)
	if m == nil || m[0] != f.HTML {
		t.Fatalf("on the page:\n%s\npushed:\n%s", text, f.HTML)
	}
	var got struct{ Points []Item }
	if err := json.Unmarshal([]byte(m[1]), &got); err != nil || got.Points[0].SKU != hostile {
		t.Errorf("%+v, %v; want %q", got, err, hostile)
	}
}

func TestDataIsAnObjectOrArrayOfLimitedSize(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"x": 1 << 20}})
	if _, err := inside(t, s, Carts.Ref("a"), Scalar); err == nil || !strings.Contains(err.Error(), "object or array") {
		t.Errorf("a number: %v", err)
	} else if _, ok := errors.AsType[*actors.InvalidDocument](err); !ok {
		t.Errorf("a number: %v, want *actors.InvalidDocument", err)
	}
	if _, err := inside(t, s, Carts.Ref("a"), Huge); err == nil || !strings.Contains(err.Error(), fmt.Sprint(1<<20)) {
		t.Errorf("beyond the limit: %v", err)
	}
	if text := render(t, s, Viewer{Name: "Ada"}, cart("a", MyChart)); !strings.Contains(text, `data-ls-data="my_chart">["Ada"]<`) {
		t.Errorf("Ada's data: %s", text)
	}
}
