package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// openAI is a model on a server with the chat API of OpenAI. Its errors quote nothing that the server has sent, because that can contain
// the key or a question.
type openAI struct {
	url   string // such as https://api.openai.com/v1
	model string
	key   string // "" if the server needs none
}

type apiRequest struct {
	Model    string       `json:"model"`
	Messages []apiMessage `json:"messages"`
	Stream   bool         `json:"stream"`
}

type apiMessage struct {
	Role    string `json:"role"`
	Content string `json:"content"`
}

type apiEvent struct {
	Choices []struct {
		Delta        apiMessage `json:"delta"`
		FinishReason string     `json:"finish_reason"`
	} `json:"choices"`
	Error any `json:"error"`
}

func (o openAI) Name() string { return o.model }

func (o openAI) Answer(ctx context.Context, prompt []Message, write func(string) error) error {
	request, err := o.newRequest(ctx, prompt)
	if err != nil {
		return actors.Permanent(err)
	}
	response, err := http.DefaultTransport.RoundTrip(request) // a Client would follow redirects, and quote them in its errors
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return errorOf(response)
	}
	return readEvents(response.Body, write)
}

func (o openAI) newRequest(ctx context.Context, prompt []Message) (*http.Request, error) {
	in := apiRequest{Model: o.model, Stream: true}
	for _, m := range prompt {
		in.Messages = append(in.Messages, apiMessage{Role: m.Role, Content: m.Text})
	}
	body, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(o.url, "/")+"/chat/completions", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if o.key != "" {
		request.Header.Set("Authorization", "Bearer "+o.key)
	}
	return request, nil
}

// errorOf decides what follows a refused request: a later attempt that does not count, one that counts, or a message for the users.
func errorOf(response *http.Response) error {
	status := response.StatusCode
	err := fmt.Errorf("ask the model: status %d", status)
	switch {
	case status == http.StatusTooManyRequests:
		seconds, notANumber := strconv.Atoi(response.Header.Get("Retry-After"))
		if notANumber != nil {
			seconds = 5
		}
		return actors.RetryAfter(time.Duration(min(seconds, 60))*time.Second, err)
	case status >= http.StatusInternalServerError:
		return err
	case status == http.StatusUnauthorized:
		return actors.Reject("key", "The model's server did not accept the API key.")
	default:
		return actors.Reject("refused", fmt.Sprintf("The model's server refused the request with the status %d.", status))
	}
}

// readEvents reads server-sent events up to the end marker. The API puts each event on one line.
func readEvents(body io.Reader, write func(string) error) error {
	lines := bufio.NewScanner(body)
	for lines.Scan() {
		data, ok := strings.CutPrefix(lines.Text(), "data:")
		data = strings.TrimSpace(data)
		if !ok || data == "" {
			continue
		}
		if data == "[DONE]" {
			return nil
		}
		if err := readEvent(data, write); err != nil {
			return err
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("read the answer: %w", err)
	}
	return errors.New("read the answer: the stream has ended without [DONE]")
}

func readEvent(data string, write func(string) error) error {
	var event apiEvent
	if json.Unmarshal([]byte(data), &event) != nil {
		return errors.New("read the answer: an event is malformed")
	}
	if event.Error != nil {
		return errors.New("read the answer: the server has sent an error")
	}
	for _, choice := range event.Choices {
		if choice.Delta.Content != "" {
			if err := write(choice.Delta.Content); err != nil {
				return err
			}
		}
		switch choice.FinishReason {
		case "length":
			return actors.Reject("too_long", "The model has reached its limit of tokens.")
		case "content_filter":
			return actors.Reject("filtered", "The model's content filter has ended it.")
		}
	}
	return nil
}
