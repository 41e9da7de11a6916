package dev

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"sync"
)

const (
	maxLine  = 1 << 20 // bytes after which output without a line break is passed on
	maxStack = 200     // lines of a panic that are shown
	maxTail  = 20      // lines that are shown when the application has exited
)

var (
	colors = regexp.MustCompile("\x1b\\[[0-9;]*m")
	// attribute matches an attribute of slog's text and JSON formats that can describe a panic.
	attribute = regexp.MustCompile(`(?:^|[ ,{])"?(error|stack|msg)(?:=|":)("(?:[^"\\]|\\.)*"|\S+)`)
	// panicStart matches the first line of a panic as the runtime, net/http and chi print it.
	panicStart = regexp.MustCompile(`^\s*(?:panic|fatal error): (.*)|http2?: panic serving \S+: (.*)`)
	// logStart matches the beginning of a log record, which ends a stack.
	logStart = regexp.MustCompile(`^(\d|time=|level=|\{)`)
)

// output reads what one run of the application prints, and reports the panics and mistakes in it.
type output struct {
	root      string
	templates *templates
	board     *board
	addresses *strings.Replacer // the address behind the proxy is of no use to the reader
	marker    string            // see mistake.MarkerVariable

	mu    sync.Mutex
	tail  []string // the last lines
	value string   // of the panic whose stack is being printed
	stack []string // of that panic, or nil
}

// read examines a line, and returns it as the terminal shows it.
func (o *output) read(line string) string {
	if line = o.takeNotice(line); line == "" {
		return ""
	}
	line = o.addresses.Replace(o.templates.translate(line, *o.templates.running.Load()))
	plain := strings.TrimRight(colors.ReplaceAllString(line, ""), "\r\n")

	o.mu.Lock()
	defer o.mu.Unlock()
	o.tail = append(o.tail[max(0, len(o.tail)-maxTail+1):], plain)
	attrs := attributesOf(plain)
	switch {
	case attrs["stack"] != "":
		o.stack = nil
		o.board.panicked(panicProblem(o.root, cmp.Or(attrs["error"], attrs["msg"]), attrs["stack"]))
	case panicStart.MatchString(attrs["msg"]) && strings.Contains(attrs["msg"], "\n"): // net/http writes to a slog.Handler
		o.stack = nil
		first, stack, _ := strings.Cut(attrs["msg"], "\n")
		o.board.panicked(panicProblem(o.root, panicValue(first), stack))
	case panicStart.MatchString(plain) && o.stack == nil:
		o.value, o.stack = panicValue(plain), []string{}
	case logStart.MatchString(plain):
		o.stack = nil
	case panicStart.MatchString(plain) && !strings.HasPrefix(plain, "\t"): // the runtime indents a panic during a panic
		o.value, o.stack = panicValue(plain), []string{}
	case o.stack != nil && len(o.stack) < maxStack:
		o.stack = append(o.stack, plain)
		if position.MatchString(plain) { // no line marks the end of a stack
			o.board.panicked(panicProblem(o.root, o.value, strings.Join(o.stack, "\n")))
		}
	}
	return line
}

func panicValue(line string) string {
	match := panicStart.FindStringSubmatch(line)
	if match == nil {
		return line
	}
	return "panic: " + match[1] + match[2]
}

func attributesOf(line string) map[string]string {
	attrs := map[string]string{}
	for _, match := range attribute.FindAllStringSubmatch(line, -1) {
		value, err := strconv.Unquote(match[2])
		if err != nil && json.Unmarshal([]byte(match[2]), &value) != nil {
			value = match[2]
		}
		attrs[match[1]] = value
	}
	return attrs
}

// exitProblem describes why the application has exited. err is that of exec.Cmd.Wait.
func (o *output) exitProblem(err error) *problem {
	o.mu.Lock()
	defer o.mu.Unlock()
	text := strings.Join(o.tail, "\n")
	p := &problem{Message: shorten(o.root, cmp.Or(text, "It printed nothing."))}
	if o.stack != nil {
		p = panicProblem(o.root, o.value, strings.Join(o.stack, "\n"))
	} else if len(o.tail) > 0 {
		p.locate(o.root, o.tail[len(o.tail)-1])
	}
	p.Title = "The application has exited"
	if err != nil {
		p.Title += fmt.Sprintf(" (%v)", err)
	}
	return p
}

// stream passes the lines of stdout or stderr through an output to the terminal.
type stream struct {
	output   *output
	terminal io.Writer
	rest     []byte
}

func (s *stream) Write(p []byte) (int, error) {
	for part := range bytes.Lines(p) {
		if s.rest = append(s.rest, part...); bytes.HasSuffix(part, []byte("\n")) || len(s.rest) > maxLine {
			s.flush()
		}
	}
	return len(p), nil
}

func (s *stream) flush() {
	if len(s.rest) > 0 {
		_, _ = io.WriteString(s.terminal, s.output.read(string(s.rest))) // the application must not block if the terminal is gone
		s.rest = s.rest[:0]
	}
}
