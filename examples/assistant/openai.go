package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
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
		body, _ := io.ReadAll(io.LimitReader(response.Body, 64<<10)) // without a body, the status decides
		return errorOf(response.StatusCode, response.Header, string(body))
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

var errFiltered = actors.Reject("filtered", "The model's content filter has ended it.")

// exceedsContext matches the usual words for a prompt that is too long. Servers send them with various statuses, also 429 and 500.
var exceedsContext = regexp.MustCompile(`(?i)context.(length|size|window)|(prompt|request) (is )?too (long|large)`)

// errorOf decides what follows an error of the server: a later attempt that does not count, one that counts, or a message for the users.
// It searches the whole body, because servers put their codes into different fields.
func errorOf(status int, header http.Header, body string) error {
	err := fmt.Errorf("ask the model: status %d", status)
	refused := fmt.Sprintf("The model's server refused the request with the status %d.", status)
	switch {
	case status == http.StatusUnauthorized:
		return actors.Reject("key", "The model's server did not accept the API key.")
	case status == http.StatusPaymentRequired || strings.Contains(body, `"insufficient_quota"`):
		return actors.Reject("quota", "The account at the model's server has no credit left, or has reached its spending limit.")
	case status == http.StatusRequestEntityTooLarge || exceedsContext.MatchString(body):
		return actors.Reject(codeShorten, "The question and its answer do not fit into the model's context.")
	case strings.Contains(body, `"content_filter"`):
		return errFiltered
	case status == http.StatusTooManyRequests:
		seconds, notANumber := strconv.Atoi(header.Get("Retry-After"))
		if notANumber != nil {
			seconds = 5
		}
		return actors.RetryAfter(time.Duration(min(seconds, 60))*time.Second, err)
	case status == http.StatusRequestTimeout || status >= http.StatusInternalServerError:
		return err
	case status == http.StatusBadRequest || status == http.StatusUnprocessableEntity:
		return actors.Reject(codeShorten, refused) // the server may have other words for a prompt that is too long
	default:
		return actors.Reject("refused", refused)
	}
}
