package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// form is what a browser without JavaScript sends for a form of a page.
type form struct {
	action string  // a path
	fields []field // in the order of the page, without buttons
	file   []byte  // for the input named "file", or nil
}

type field struct {
	name, value string
}

// loadForm loads a page, and returns the current values of its form that has a control with a name.
func loadForm(ctx context.Context, user starter.Browser, path, control string) (*form, error) {
	page, err := user.Get(ctx, path)
	if err != nil {
		return nil, err
	}
	document, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	for node := range document.Descendants() {
		if attribute(node, "name") != control {
			continue
		}
		for parent := range node.Ancestors() {
			if parent.Data == "form" {
				return &form{action: cmp.Or(attribute(parent, "action"), path), fields: fieldsOf(parent)}, nil
			}
		}
	}
	return nil, fmt.Errorf("%s has no form with a control named %q", path, control)
}

func fieldsOf(form *html.Node) (fields []field) {
	for node := range form.Descendants() {
		if name := attribute(node, "name"); name != "" && !has(node, "disabled") {
			for _, value := range valuesOf(node) {
				fields = append(fields, field{name, value})
			}
		}
	}
	return fields
}

// valuesOf returns the values that an element adds to a submit.
func valuesOf(node *html.Node) []string {
	switch node.Data {
	case "select":
		return selectedValues(node)
	case "textarea":
		return []string{textOf(node)}
	case "input":
		switch attribute(node, "type") {
		case "file", "submit", "button", "reset", "image":
		case "checkbox", "radio":
			if has(node, "checked") {
				return []string{valueOr(node, "on")}
			}
		default:
			return []string{attribute(node, "value")}
		}
	}
	return nil
}

func selectedValues(list *html.Node) []string {
	var all, selected []string
	for option := range list.Descendants() {
		if option.Type != html.ElementNode || option.Data != "option" || has(option, "disabled") {
			continue
		}
		value := valueOr(option, strings.TrimSpace(textOf(option)))
		all = append(all, value)
		if has(option, "selected") {
			selected = append(selected, value)
		}
	}
	if len(selected) == 0 && len(all) > 0 && !has(list, "multiple") {
		return all[:1]
	}
	return selected
}

func valueOr(node *html.Node, fallback string) string {
	if has(node, "value") {
		return attribute(node, "value")
	}
	return fallback
}

// textOf returns the content of an element that can hold only text.
func textOf(node *html.Node) string {
	if node.FirstChild == nil {
		return ""
	}
	return node.FirstChild.Data
}

func attribute(node *html.Node, key string) string {
	for _, a := range node.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

func has(node *html.Node, key string) bool {
	return slices.ContainsFunc(node.Attr, func(a html.Attribute) bool { return a.Key == key })
}

// submit sends the form, follows the redirect, and returns the path of the page that it leads to.
func (f *form) submit(ctx context.Context, user starter.Browser) (string, error) {
	body, contentType, err := f.encode()
	if err != nil {
		return "", err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, user.Site+f.action, body)
	if err != nil {
		return "", err
	}
	request.Header = http.Header{"Content-Type": {contentType}, "Accept": {"text/html"}, "Origin": {user.Site}}
	response, err := user.Client.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }() // Copy reports the errors
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("POST %s: %s", f.action, response.Status)
	}
	_, err = io.Copy(io.Discard, response.Body)
	return response.Request.URL.Path, err
}

func (f *form) encode() (body io.Reader, contentType string, err error) {
	if f.file == nil {
		values := url.Values{}
		for _, field := range f.fields {
			values.Add(field.name, field.value)
		}
		return strings.NewReader(values.Encode()), "application/x-www-form-urlencoded", nil
	}
	var buffer bytes.Buffer
	parts := multipart.NewWriter(&buffer)
	for _, field := range f.fields {
		if err := parts.WriteField(field.name, field.value); err != nil {
			return nil, "", err
		}
	}
	part, err := parts.CreateFormFile("file", "products.csv")
	if err != nil {
		return nil, "", err
	}
	if _, err := part.Write(f.file); err != nil {
		return nil, "", err
	}
	return &buffer, parts.FormDataContentType(), parts.Close()
}
