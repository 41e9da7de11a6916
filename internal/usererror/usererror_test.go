package usererror_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/web"
)

// methods is an error whose methods are its fields. Those that are nil work.
type methods struct {
	text   func()
	is     func(error) bool
	as     func(any) bool
	unwrap func() error
}

func (m *methods) Error() string {
	if m.text != nil {
		m.text()
	}
	return "failure"
}

func (m *methods) Is(target error) bool { return m.is != nil && m.is(target) }
func (m *methods) As(target any) bool   { return m.as != nil && m.as(target) }

func (m *methods) Unwrap() error {
	if m.unwrap == nil {
		return nil
	}
	return m.unwrap()
}

// selfPanicking panics with itself, which package fmt does not recover.
type selfPanicking struct{}

func (e selfPanicking) Error() string { panic(e) }

// nilSafe works as a nil pointer.
type nilSafe struct{}

func (*nilSafe) Error() string { return "failure" }

// selective works as a nil pointer, except for one target of Is.
type selective struct{ status int }

func (*selective) Error() string { return "failure" }
func (e *selective) Is(target error) bool {
	return errors.Is(target, fs.ErrNotExist) && e.status == 404
}

func circle() error {
	m := &methods{}
	m.unwrap = func() error { return m }
	return m
}

type brokenError struct {
	err  error
	want string // in the text that replaces it
}

// brokenErrors are tried in each place.
var brokenErrors = map[string]brokenError{
	"nil with Unwrap":      {(*fs.PathError)(nil), "a nil *fs.PathError was returned"},
	"wrapped nil Rejected": {fmt.Errorf("charge: %w", (*actors.Rejected)(nil)), "a nil *actors.Rejected was returned"},
	"text panics":          {&fs.PathError{}, "nil pointer dereference"},
	"Is panics":            {&methods{is: func(error) bool { panic("oops") }}, "Is of the error *usererror_test.methods panicked"},
}

func TestBrokenErrorIsReplaced(t *testing.T) {
	for name, broken := range map[string]brokenError{
		"nil Rejected":    {(*actors.Rejected)(nil), "return nil for success, and declare variables and results as error, not as *actors.Rejected"},
		"nil web.Error":   {(*web.Error)(nil), "a nil *web.Error"},
		"nil with Is":     {(*selective)(nil), "a nil *usererror_test.selective"},
		"wrapped nil":     {fmt.Errorf("open: %w", (*fs.PathError)(nil)), "a nil *fs.PathError"},
		"joined nil":      {errors.Join(context.Canceled, actors.Permanent((*actors.Panicked)(nil))), "a nil *actors.Panicked"},
		"Error panics":    {&methods{text: func() { panic("oops") }}, "the method Error of the error *usererror_test.methods panicked, so repair that method: oops"},
		"Unwrap panics":   {&methods{unwrap: func() error { panic("oops") }}, "the method Unwrap"},
		"As panics":       {&methods{as: func(any) bool { panic("oops") }}, "the method As"},
		"As sets nothing": {&methods{as: func(any) bool { return true }}, "accepts every target"},
		"nil behind As":   {&methods{as: func(target any) bool { return errors.As((*actors.Rejected)(nil), target) }}, "a nil *actors.Rejected"},
		"panic panics":    {selfPanicking{}, "whose text panics"},
		"circle":          {circle(), "wraps itself"},
	} {
		if got, ok := errors.AsType[*usererror.Broken](usererror.Checked(broken.err)); !ok || !strings.Contains(got.Error(), broken.want) {
			t.Errorf("%s: got %v, want %q", name, got, broken.want)
		}
	}
}

func TestErrorWithoutATextKeepsItsMeaning(t *testing.T) {
	if got := usererror.Checked(actors.Permanent(&fs.PathError{})); !actors.IsPermanent(got) || !strings.Contains(got.Error(), "panicked") {
		t.Errorf("got %v, want a permanent error with a text", got)
	}
}

func TestHealthyErrorKeepsItsIdentity(t *testing.T) {
	for i, err := range []error{
		nil, context.Canceled, actors.Reject("no", "No."), web.Fail(404, "gone", ""), &methods{}, (*nilSafe)(nil),
		errors.Join(fmt.Errorf("open: %w", fs.ErrNotExist), actors.Permanent(&methods{})),
	} {
		if got := usererror.Checked(err); got != err { //nolint:errorlint // it must be the same value
			t.Errorf("error %d, %v, has become %v", i, err, got)
		}
	}
}
