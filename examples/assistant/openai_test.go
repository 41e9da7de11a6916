package main

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

const (
	done       = "data: [DONE]\n\n"
	noCredit   = "The account at the model's server has no credit left, or has reached its spending limit."
	noRoom     = "The question and its answer do not fit into the model's context."
	filtered   = "The model's content filter has ended it."
	tokenLimit = "The model has reached its limit of tokens."
)

func event(json string) string { return "data: " + json + "\n\n" }

func delta(json string) string {
	return event(`{"choices":[{"delta":` + json + `,"finish_reason":null}]}`)
}

func finish(reason string) string {
	return event(`{"choices":[{"delta":{},"finish_reason":"` + reason + `"}]}`)
}

// answerWith returns what the client makes of a response.
func answerWith(t *testing.T, respond func(*mockCall)) (string, error) {
	api, result := newMockAPI(t), make(chan error, 1)
	var text strings.Builder
	go func() {
		result <- api.model().Answer(t.Context(), nil, func(token string) error {
			_, err := text.WriteString(token)
			return err
		})
	}()
	respond(api.next())
	err := <-result
	if err != nil && strings.Contains(err.Error(), testKey) {
		t.Errorf("the error has the key: %v", err)
	}
	return text.String(), err
}

// outcomeOf returns "complete", "wait", "retry", or the message for the users.
func outcomeOf(err error) string {
	if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
		return rejected.Message
	}
	if _, waits := actors.RetryDelay(err); waits {
		return "wait"
	}
	switch {
	case err == nil:
		return "complete"
	case actors.IsPermanent(err):
		return "permanent"
	default:
		return "retry"
	}
}

func TestEndOfStreamDecidesTheOutcome(t *testing.T) {
	for name, c := range map[string]struct{ end, want string }{
		"[DONE] alone":           {done, "complete"},
		"[DONE] without newline": {"data:[DONE]", "complete"},
		"empty reason":           {finish("") + done, "complete"},
		"null as error":          {event(`{"choices":[],"error":null}`) + done, "complete"},
		"stop alone":             {finish("stop"), "complete"},
		"stop and usage":         {finish("stop") + event(`{"choices":[],"usage":{}}`) + delta(`{"content":""}`), "complete"},
		"eos":                    {finish("eos") + done, "complete"},
		"eos_token":              {finish("eos_token") + done, "complete"},
		"stop_sequence":          {finish("stop_sequence") + done, "complete"},
		"end_turn":               {finish("end_turn") + done, "complete"},
		"STOP":                   {finish("STOP") + done, "complete"},

		"nothing":         {"", "retry"},
		"abort":           {finish("abort") + done, "retry"},
		"error":           {finish("error") + done, "retry"},
		"tool_calls":      {finish("tool_calls") + done, "retry"},
		"unknown reason":  {finish(testKey) + done, "retry"},
		"malformed event": {event("{"+testKey) + done, "retry"},

		"length":           {finish("length") + done, tokenLimit},
		"model_length":     {finish("model_length") + done, tokenLimit},
		"content_filter":   {finish("content_filter") + done, filtered},
		"filter after end": {finish("stop") + finish("content_filter") + done, filtered},
		"endless event":    {"data: " + strings.Repeat("a", 9<<20), "The model's server has sent an event of more than 8 MiB."},

		"error as object":  {event(`{"error":{"message":"`+testKey+`"}}`) + done, "retry"},
		"error as text":    {event(`{"error":"`+testKey+`"}`) + done, "retry"},
		"error as field":   {`error: {"code":500,"message":"` + testKey + `"}` + "\n\n" + done, "retry"},
		"error as name":    {"event: error\n" + event(`{"message":"`+testKey+`"}`) + done, "retry"},
		"error 429":        {event(`{"error":{"code":429}}`) + done, "retry"}, // it was paid for, so it counts
		"error 402":        {event(`{"error":{"code":402}}`) + done, noCredit},
		"error 403":        {`error: {"code":403}` + "\n\n" + done, "The model's server refused the request with the status 403."},
		"error of quota":   {event(`{"error":{"code":"insufficient_quota"}}`), noCredit},
		"error of context": {event(`{"error":{"code":500,"message":"Context size has been exceeded."}}`), noRoom},
	} {
		text, err := answerWith(t, func(call *mockCall) { call.write("Text").raw(c.end).end() })
		if got := outcomeOf(err); text != "Text" || got != c.want {
			t.Errorf("%s: got %q and %q, want %q", name, text, got, c.want)
		}
	}
}

func TestConnectionMayBreakAfterStop(t *testing.T) {
	for end, want := range map[string]string{finish("stop"): "complete", "": "retry"} {
		_, err := answerWith(t, func(call *mockCall) {
			call.w.Header().Set("Content-Length", "10000")
			call.write("Text").raw(end).end()
		})
		if got := outcomeOf(err); got != want {
			t.Errorf("after %q: got %q, want %q", end, got, want)
		}
	}
}

func TestAnswerHasOnlyTheTextOfTheEvents(t *testing.T) {
	for name, events := range map[string]string{
		"parts":           delta(`{"content":[{"type":"text","text":"Te"},{"type":"text","text":"xt"}]}`),
		"other parts":     delta(`{"content":[{"type":"thinking","thinking":[{"type":"text","text":"Hm"}]},{"type":"reasoning","text":"Hm"},{"type":"text","text":"Text"}]}`),
		"reasoning":       delta(`{"content":null,"reasoning_content":"Hm"}`) + delta(`{"content":"Text"}`),
		"refusal":         delta(`{"content":null,"refusal":"Text"}`),
		"no delta":        event(`{"choices":[{"content_filter_results":{}}]}`) + delta(`{"content":"Text"}`),
		"other fields":    ": error\r\n\r\nid: 1\r\nretry: 5\r\nevent: message\r\ndata:\r\n\r\n" + `data:{"choices":[{"delta":{"content":"Text"}}]}` + "\r\n\r\n",
		"text with stop":  event(`{"choices":[{"delta":{"content":"Text"},"finish_reason":"stop"}]}`),
		"text after stop": finish("stop") + delta(`{"content":"Text"}`),
	} {
		if text, err := answerWith(t, func(call *mockCall) { call.raw(events + done).end() }); text != "Text" || err != nil {
			t.Errorf("%s: got %q and %v", name, text, err)
		}
	}
}

func TestCharacterMayBeSplitBetweenEvents(t *testing.T) {
	for want, pieces := range map[string][]string{
		"a😀b":           {`a\ud83d`, `\ude00b`},
		"😀😁":            {`\uD83D`, ``, `\uDE00\uD83D`, `\uDE01`},
		"c😀d":           {"c\xf0", "\x9f\x98", "\x80d"},
		`\ud83d`:        {`\\ud83d`},
		"\uFFFDe\uFFFD": {`\ud83d`, "e\uFFFD"},
	} {
		for _, format := range []string{`{"content":"%s"}`, `{"content":[{"type":"text","text":"%s"}]}`, `{"refusal":"%s"}`} {
			var events strings.Builder
			for _, piece := range pieces {
				events.WriteString(delta(fmt.Sprintf(format, piece)))
			}
			if text, err := answerWith(t, func(call *mockCall) { call.raw(events.String() + done).end() }); text != want || err != nil {
				t.Errorf("%q in %s: got %q and %v, want %q", pieces, format, text, err, want)
			}
		}
	}
}

func TestRefusalDecidesTheOutcome(t *testing.T) {
	for _, c := range []struct {
		status     int
		body, want string
	}{
		{408, ``, "retry"},
		{500, `{"error":"context deadline exceeded"}`, "retry"},
		{503, testKey, "retry"},
		{504, `<h1>The server took too long</h1>`, "retry"},
		{429, `{"error":{"code":"rate_limit_exceeded","message":"20,000 input tokens per minute. Reduce the prompt length."}}`, "wait"},
		{429, `[{"error":{"message":"You exceeded your current quota.","status":"RESOURCE_EXHAUSTED"}}]`, "wait"},
		{429, `{"error":{"code":"insufficient_quota"}}`, noCredit},
		{429, `{"error":{"type":"insufficient_quota","code":"credit_balance_exhausted"}}`, noCredit},
		{402, ``, noCredit},
		{400, `{"error":{"code":"content_filter"}}`, filtered},
		{400, `{"error":{"code":"context_length_exceeded"}}`, noRoom},
		{400, `{"object":"error","message":"This model's maximum context length is 4096 tokens."}`, noRoom},
		{400, `{"error":{"message":"prompt is too long: 9000 tokens > 8000 maximum"}}`, noRoom},
		{500, `{"error":{"type":"exceed_context_size_error"}}`, noRoom},
		{429, `{"error":{"message":"Request too large for mock on tokens per min"}}`, noRoom},
		{413, ``, noRoom},
		{422, `{"detail":[{"input":"What is \"insufficient_quota\"?"}]}`, "The model's server refused the request with the status 422."},
	} {
		_, err := answerWith(t, func(call *mockCall) { call.refuseWith(c.status, c.body) })
		if got := outcomeOf(err); got != c.want {
			t.Errorf("%d %s: got %q, want %q", c.status, c.body, got, c.want)
		}
	}
}

func TestUnusualStreamsNeedOneAttempt(t *testing.T) {
	site, api := serve(t)
	ada := enter(site, "ada")
	for want, stream := range map[string]string{
		"No marker": delta(`{"content":"No marker"}`) + finish("stop"),
		"Parts":     delta(`{"content":[{"type":"text","text":"Parts"}]}`) + finish("stop") + done,
		"Large":     delta(`{"content":"Large","reasoning":"`+strings.Repeat("a", 70_000)+`"}`) + finish("stop") + done,
	} {
		ask(ada, "Why?")
		api.next().raw(stream).end()
		waitForAnswer(ada, Complete, want)
	}
}

func TestChatThatExceedsTheContextGoesOnWithItsNewestMessages(t *testing.T) {
	for name, refuse := range map[string]func(*mockCall){
		"400":                 func(c *mockCall) { c.refuseWith(400, `{"error":{"code":"context_length_exceeded"}}`) },
		"400 in other words":  func(c *mockCall) { c.refuse(http.StatusBadRequest) },
		"error in the stream": func(c *mockCall) { c.raw(`error: {"code":400}` + "\n\n" + done).end() },
	} {
		t.Run(name, func(t *testing.T) {
			site, api := serve(t)
			ada := enter(site, "ada")
			for _, letter := range []string{"a", "b", "c"} {
				ask(ada, letter)
				api.next().write(strings.ToUpper(letter)).complete()
				waitForAnswer(ada, Complete, strings.ToUpper(letter))
			}
			ask(ada, "d")
			refuse(api.next())
			call := api.next()
			if got := fmt.Sprint(call.Messages); got != "[{user c} {assistant C} {user d}]" {
				t.Errorf("the shorter prompt is %s", got)
			}
			call.write("D").complete()
			waitForAnswer(ada, Complete, "D")
			ada.WaitText(".user .text", "a")
		})
	}
}

func TestQuestionThatExceedsTheContextFailsAlone(t *testing.T) {
	site, api := serve(t)
	ada := enter(site, "ada")
	ask(ada, "First")
	api.next().write("One").complete()
	waitForAnswer(ada, Complete, "One")
	ask(ada, "Huge")
	for range 2 { // with and without the first question
		api.next().refuseWith(400, `{"error":{"code":"context_length_exceeded","message":"`+testKey+`"}}`)
	}
	ada.WaitText(".note", "The answer failed. "+noRoom)

	ask(ada, "Third")
	call := api.next()
	if got := fmt.Sprint(call.Messages); got != "[{user First} {assistant One} {user Third}]" {
		t.Errorf("the next prompt is %s", got)
	}
	call.write("Half").raw(finish("length")).end() // a shorter prompt would add a second answer to this text
	waitForAnswer(ada, Failed, "Half")
}

func TestCompleteAnswerIsNotPaidAgainForWhatSurroundsIt(t *testing.T) {
	text := delta(`{"content":"Text"}`)
	for name, stream := range map[string]string{
		"usage is cut off after stop": text + finish("stop") + `data: {"choices":[],"usa`,
		"ping with text as its data":  "event: ping\ndata: 2026-01-02 12:00:00.000\n\n" + text + finish("stop") + done,
	} {
		if got, err := answerWith(t, func(call *mockCall) { call.raw(stream).end() }); got != "Text" || err != nil {
			t.Errorf("%s: got %q and %s (%v)", name, got, outcomeOf(err), err)
		}
	}
}

// A server or a proxy may keep the response open after the last event.
func TestAnswerEndsAtStopAlthoughTheStreamStaysOpen(t *testing.T) {
	if got, err := answerWith(t, func(call *mockCall) { call.raw(delta(`{"content":"Text"}`) + finish("stop")) }); got != "Text" || err != nil {
		t.Errorf("got %q and %v", got, err)
	}
}

// A model that reasons can use up its tokens before it writes any text. Each such request is paid in full.
func TestModelThatReasonsUpToItsLimitIsAskedOnce(t *testing.T) {
	site, api := serve(t)
	ada := enter(site, "ada")
	ask(ada, "Hello.")
	api.next().write("Hi.").complete()
	waitForAnswer(ada, Complete, "Hi.")
	ask(ada, "Prove it.")
	api.next().raw(delta(`{"content":null,"reasoning_content":"Hm."}`) + finish("length") + done).end()
	ada.WaitText(".note", "The answer failed. "+tokenLimit)
}
