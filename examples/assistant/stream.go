package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// maxEventBytes leaves room for what an event has beside its text, such as the model's reasoning or an image.
const maxEventBytes = 8 << 20

type apiEvent struct {
	Choices []struct {
		Delta struct {
			Content apiContent `json:"content"`
			Refusal rawText    `json:"refusal"` // replaces the content if the model declines to answer
		} `json:"delta"`
		FinishReason string `json:"finish_reason"`
	} `json:"choices"`
	Error any `json:"error"`
}

// apiContent is the text of a string or of a list of parts. It leaves out other parts, such as the model's reasoning.
type apiContent rawText

func (c *apiContent) UnmarshalJSON(data []byte) error {
	var parts []struct {
		Type string
		Text rawText
	}
	if json.Unmarshal(data, &parts) != nil {
		return json.Unmarshal(data, (*rawText)(c))
	}
	var text strings.Builder
	for _, part := range parts {
		if part.Type == "text" {
			text.WriteString(string(part.Text))
		}
	}
	*c = apiContent(text.String())
	return nil
}

// afterFinish is how long a stream may go on after its finish reason. Some servers send text or the objection of a content filter
// after that, and others keep the connection open.
const afterFinish = 2 * time.Second

var errMalformed = errors.New("read the answer: an event is malformed")

// readEvents reads server-sent events, each of which has its data on one line. The answer is complete if no event reports a failure, and
// the stream has [DONE] or a finish reason that means success.
func readEvents(body io.ReadCloser, write func(string) error) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(nil, maxEventBytes)
	name := "" // of the event
	complete := false
	var decoder textDecoder
	for lines.Scan() {
		field, value, _ := strings.Cut(lines.Text(), ":")
		value = strings.TrimSpace(value)
		switch {
		case lines.Text() == "":
			name = ""
		case field == "event":
			name = value
		case field == "error", field == "data" && name == "error":
			return errorInStream(value)
		case field != "data", value == "", name == "ping":
		case value == "[DONE]":
			return nil
		default:
			finished, err := readEvent(value, &decoder, write)
			if complete && errors.Is(err, errMalformed) { // the connection has ended in the middle of it
				return nil
			} else if err != nil {
				return err
			}
			if finished && !complete {
				complete = true
				time.AfterFunc(afterFinish, func() { _ = body.Close() })
			}
		}
	}
	switch {
	case complete:
		return nil
	case errors.Is(lines.Err(), bufio.ErrTooLong):
		return actors.Reject("too_long", fmt.Sprintf("The model's server has sent an event of more than %d MiB.", maxEventBytes>>20))
	default:
		return fmt.Errorf("read the answer: %w", cmp.Or(lines.Err(), io.ErrUnexpectedEOF))
	}
}

// readEvent writes the text of an event, and reports whether the model has finished with success.
func readEvent(data string, decoder *textDecoder, write func(string) error) (bool, error) {
	var event apiEvent
	if json.Unmarshal([]byte(data), &event) != nil {
		return false, errMalformed
	}
	if event.Error != nil {
		return false, errorInStream(data)
	}
	if len(event.Choices) == 0 {
		return false, nil
	}
	choice := event.Choices[0]
	if text := decoder.decode(rawText(choice.Delta.Content) + choice.Delta.Refusal); text != "" {
		if err := write(text); err != nil {
			return false, err
		}
	}
	switch strings.ToLower(choice.FinishReason) {
	case "":
		return false, nil
	case "stop", "stop_sequence", "eos", "eos_token", "end_turn":
		return true, nil
	case "length", "model_length":
		// A shorter prompt is not tried, because the model may have spent its tokens on reasoning, and would be paid again.
		return false, actors.Reject("length", "The model has reached its limit of tokens.")
	case "content_filter":
		return false, errFiltered
	default:
		return false, errors.New("read the answer: the finish reason does not mean success")
	}
}

// errorInStream treats an error in a stream like one with a status, which many servers send as its code. An attempt that has got so far
// may have been paid for, so it counts also if that code is 429.
func errorInStream(data string) error {
	var event struct {
		Code  int
		Error struct{ Code int }
	}
	_ = json.Unmarshal([]byte(data), &event) // a code that is no number stays 0
	status := cmp.Or(event.Error.Code, event.Code)
	if status < http.StatusBadRequest || status == http.StatusTooManyRequests {
		status = http.StatusInternalServerError
	}
	return fmt.Errorf("error in the stream: %w", errorOf(status, nil, data))
}
