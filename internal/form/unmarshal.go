package form

import (
	"encoding"
	"encoding/json"
	"errors"
	"math"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// maxMessageBytes limits the message of a type that decodes itself, as actors.Problems limits those of Validate.
const maxMessageBytes = 400

// unmarshal passes text to a type that decodes itself. If the type refuses it, it gets the text again without the spaces around it.
func unmarshal(v reflect.Value, text, language string) (f *fault, err error) {
	defer func() {
		if p := recover(); p != nil {
			f, err = nil, panicError("form", p)
		}
	}()
	refusal := callUnmarshalers(v, text, language)
	if trimmed := strings.TrimFunc(text, isInvisible); refusal != nil && trimmed != text {
		refusal = callUnmarshalers(v, trimmed, language)
	}
	if refusal == nil {
		return nil, nil
	}
	if isBlank(text) {
		return missing, nil
	}
	return faultOf(refusal), nil
}

// panicError returns the error for a panic of a type that decodes itself. Call it in the deferred function that has recovered.
func panicError(what string, value any) error {
	panicked := usererror.NewPanicked(value)
	return &actors.InvalidDocument{What: what, Reason: "decoding it panicked: " + panicked.Value, Panic: panicked}
}

// faultOf returns the fault for the error of a type that decodes itself. Only the message of an actors.Reject is meant for visitors.
// Other errors are for programmers, and cannot be translated.
func faultOf(refusal error) *fault {
	if rejected, ok := errors.AsType[*actors.Rejected](refusal); ok && rejected.Message != "" {
		return refusedByType.with(ellipsis.Cut(usererror.CleanText(rejected.Message, math.MaxInt), maxMessageBytes))
	}
	return notValid
}

// callUnmarshalers offers text to v in each way that v has, until one accepts it: as a JSON string, as text, and as a JSON number or
// bool. A form cannot show which of those a value is. A type with UnmarshalForm gets the text only in that way.
func callUnmarshalers(v reflect.Value, text, language string) error {
	if reader, ok := reflect.TypeAssert[entryReader](v.Addr()); ok {
		v.SetZero()
		return reader.UnmarshalForm(text, language)
	}
	fromJSON, takesJSON := v.Addr().Interface().(json.Unmarshaler)
	fromText, takesText := v.Addr().Interface().(encoding.TextUnmarshaler)
	var refusal error
	if takesJSON {
		quoted, err := document.Encode("form", text, math.MaxInt)
		if err != nil {
			return err
		}
		v.SetZero()
		if refusal = fromJSON.UnmarshalJSON(quoted); refusal == nil {
			return nil
		}
	}
	v.SetZero()
	if takesText {
		return fromText.UnmarshalText([]byte(text))
	}
	if !isJSONNumberOrBool(text) {
		return refusal
	}
	// The error for the string is the better one, unless it only says that the type takes no strings.
	err := fromJSON.UnmarshalJSON([]byte(text))
	if _, wrongType := errors.AsType[*json.UnmarshalTypeError](refusal); err == nil || wrongType {
		return err
	}
	return refusal
}

func isJSONNumberOrBool(text string) bool {
	if text == "true" || text == "false" {
		return true
	}
	return text != "" && (text[0] == '-' || isDigit(text[0])) && isDigit(text[len(text)-1]) && json.Valid([]byte(text))
}
