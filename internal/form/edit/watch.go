package edit

import (
	"bytes"
	"reflect"
	"runtime"
)

// watch notes the records to which one goroutine applies an edit. Other goroutines read only the id, so it needs no lock.
type watch struct {
	goroutine string
	records   []reflect.Value
}

// Watch makes the edit and its later copies note the records to which the calling goroutine applies them. Those of other goroutines are
// left out, because these can still be changing them.
func (e *Edit) Watch() { e.watch = &watch{goroutine: goroutineID()} }

// NoteApplied notes that the edit was merged into a record, which must be addressable.
func (e Edit) NoteApplied(record reflect.Value) {
	if e.watch != nil && e.watch.goroutine == goroutineID() {
		e.watch.records = append(e.watch.records, record)
	}
}

// Applied returns the record to which the edit was applied since Watch, with the changes that it has got afterwards. It returns the zero
// Value unless the edit was applied exactly once, because any of several records can be the stored one. Only the goroutine that has called
// Watch may call it.
func (e Edit) Applied() reflect.Value {
	if e.watch == nil || len(e.watch.records) != 1 {
		return reflect.Value{}
	}
	return e.watch.records[0]
}

// goroutineID returns the beginning of the caller's stack trace, such as "goroutine 7 ".
func goroutineID() string {
	var trace [64]byte
	id, _, _ := bytes.Cut(trace[:runtime.Stack(trace[:], false)], []byte("["))
	return string(id)
}
