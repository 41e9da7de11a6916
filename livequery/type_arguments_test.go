package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/livequery"
)

func TestParametersAndResultCanBeNilInterfaces(t *testing.T) {
	query := livequery.New("echo", func(_ context.Context, _ any, p fmt.Stringer) (fmt.Stringer, error) { return p, nil })
	result, err := query.Definition().LiveQuery.Function(t.Context(), new(sql.Tx), nil)
	if pointer, ok := result.(*fmt.Stringer); err != nil || !ok || *pointer != nil {
		t.Errorf("got %#v, %v; want a pointer to a nil interface", result, err)
	}
}

func TestNilFunctionIsAMistake(t *testing.T) {
	err := livequery.New[*sql.Tx, int, int]("without_function", nil).Definition().Check()
	if err == nil || !strings.Contains(err.Error(), "its function is nil") {
		t.Errorf("got %v, want an error about the function", err)
	}
}
