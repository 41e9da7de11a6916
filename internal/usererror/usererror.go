// Package usererror keeps an application's error out of the library if examining that error would panic.
//
// The library examines errors in many places and on its own goroutines, where a panic ends the process. So each call of an application's
// function passes the error through [Checked] at once, and no later code needs a recovery.
package usererror

import (
	"errors"
	"fmt"
	"reflect"
)

// Broken takes the place of an error that cannot be examined. If only that error's text is missing, Broken wraps it, so that it keeps its
// meaning, such as actors.Permanent. Otherwise Broken wraps nothing, and is an ordinary failure.
type Broken struct {
	text    string
	wrapped error
}

func (e *Broken) Error() string { return e.text }
func (e *Broken) Unwrap() error { return e.wrapped }

// Checked returns err itself if the methods Error, Unwrap, Is and As work for it and for all that it wraps. Otherwise it returns a *Broken,
// whose text names the type and the fix. Call it on the goroutine of the application's function, because a method can call runtime.Goexit
// as that function can.
func Checked(err error) error {
	if err == nil {
		return nil
	}
	var e examination
	if defect := e.defectOf(err); defect != "" {
		return &Broken{defect, e.walked}
	}
	return err
}

// maxDepth ends the examination of an error that wraps itself. It leaves room for a loop that joins one error in each round.
const maxDepth = 100_000

// errUnknown is a target for Is that no application knows.
var errUnknown = errors.New("unknown")

// unknownError is a target for As that no application knows.
type unknownError struct{ error }

// examination calls the methods of an error and of those that it wraps. If one panics, its fields identify the call.
type examination struct {
	current error
	method  string
	walked  error // the whole error, once all but its text has worked
}

// defectOf returns what is wrong with an error and how to fix it, or "".
func (e *examination) defectOf(err error) (defect string) {
	defer func() {
		if p := recover(); p != nil {
			defect = e.describePanic(p)
		}
	}()
	if defect := e.walk(err, 0); defect != "" {
		return defect
	}
	e.walked, e.current, e.method = err, err, "Error"
	_ = err.Error()
	return ""
}

// walk makes the calls of errors.Is and errors.As. The text of a wrapped error is only needed as a part of the whole text, so walk asks
// only nil pointers for theirs: errors.As would return those to code that reads their fields.
func (e *examination) walk(err error, depth int) (defect string) {
	if err == nil {
		return ""
	}
	if depth > maxDepth {
		return fmt.Sprintf("the error %T wraps itself, or is wrapped more than %d times: let Unwrap return only the cause", err, maxDepth)
	}
	e.current = err
	if isNilPointer(err) {
		if hasMatcher(err) { // it may read a field only for the targets that it knows
			return e.describeNil()
		}
		e.method = "Error"
		_ = err.Error()
	}
	if x, ok := err.(interface{ Is(error) bool }); ok {
		e.method = "Is"
		x.Is(errUnknown)
	}
	var behindAs error // a list of errors can offer its current one only through As
	if x, ok := err.(interface{ As(any) bool }); ok {
		if e.method = "As"; x.As(new(unknownError)) {
			return fmt.Sprintf("the method As of the error %T accepts every target: let it return true only if it has set the target", err)
		}
		if !x.As(&behindAs) || reflect.TypeOf(behindAs) == reflect.TypeOf(err) {
			behindAs = nil
		}
	}
	e.method = "Unwrap"
	for _, inner := range append([]error{behindAs}, wrappedBy(err)...) {
		if defect := e.walk(inner, depth+1); defect != "" {
			return defect
		}
	}
	return ""
}

func wrappedBy(err error) []error {
	switch x := err.(type) { //nolint:errorlint // only the error's own method counts
	case interface{ Unwrap() error }:
		return []error{x.Unwrap()}
	case interface{ Unwrap() []error }:
		return x.Unwrap()
	}
	return nil
}

func isNilPointer(err error) bool {
	v := reflect.ValueOf(err)
	return v.Kind() == reflect.Pointer && v.IsNil()
}

// hasMatcher reports whether an error has the method Is or As.
func hasMatcher(err error) bool {
	switch err.(type) { //nolint:errorlint // only the error's own methods count
	case interface{ Is(error) bool }, interface{ As(any) bool }:
		return true
	}
	return false
}

func (e *examination) describeNil() string {
	return fmt.Sprintf("a nil %T was returned or wrapped as an error, and such an error is not nil: "+
		"return nil for success, and declare variables and results as error, not as %[1]T", e.current)
}

func (e *examination) describePanic(value any) string {
	if isNilPointer(e.current) {
		return e.describeNil()
	}
	return fmt.Sprintf("the method %s of the error %T panicked, so repair that method: %s", e.method, e.current, PanicText(value))
}

// PanicText formats the value of a panic. The value's own methods may panic too.
func PanicText(value any) (text string) {
	defer func() {
		if recover() != nil {
			text = fmt.Sprintf("a %T whose text panics", value)
		}
	}()
	return fmt.Sprint(value)
}
