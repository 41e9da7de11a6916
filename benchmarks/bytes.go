package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
)

// byteRow is a change whose bytes are counted. Its measure makes the change several times. With differences, its clients also ask for
// compression.
type byteRow struct {
	name       string
	firstLimit int // of the bytes of the first update, with differences; 0 for none
	laterLimit int // of those of each later update
	measure    func(ctx context.Context, differences bool) (byteCounts, error)
}

// byteCounts are the bytes that pages have received.
type byteCounts struct {
	answer  int   // from connecting until the page has all HTML; 0 if it is not measured
	updates []int // for each change
}

const (
	ourNumber   = "Lockstep: one number changes in a component of 3 KB"
	theirNumber = "centrifuge: one number changes in a publication of 3 KB"
)

var byteRows = []byteRow{
	{"Lockstep: one more piece in the shop's cart of three lines", 2000, 800, cartBytes},
	{ourNumber, 0, 150, func(ctx context.Context, differences bool) (byteCounts, error) {
		return numberBytes(ctx, "lockstep", differences)
	}},
	{theirNumber, 0, 0, func(ctx context.Context, differences bool) (byteCounts, error) {
		return numberBytes(ctx, "centrifuge", differences)
	}},
	{"Lockstep: one of 1,000 people types, sum of all pages", 0, 300_000, typingBytes},
}

// measureBytes prints what changes cost with and without differences and compression. After the table, it returns the limits that were
// exceeded as missed.
func measureBytes(ctx context.Context, out io.Writer) (missed, err error) {
	const head = "| bytes | update, whole and uncompressed | first update | later updates | reconnect, uncompressed | reconnect |\n" +
		"| --- | ---: | ---: | ---: | ---: | ---: |"
	if _, err := fmt.Fprintln(out, head); err != nil {
		return nil, err
	}
	check := func(name string, size, limit int) {
		if limit > 0 && size > limit {
			missed = errors.Join(missed, fmt.Errorf("%s: %d bytes, and the limit is %d", name, size, limit))
		}
	}
	later := map[string]int{}
	for _, row := range byteRows {
		whole, err := row.measure(ctx, false)
		if err != nil {
			return nil, fmt.Errorf("%s, without differences: %w", row.name, err)
		}
		short, err := row.measure(ctx, true)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", row.name, err)
		}
		later[row.name] = slices.Max(short.updates[1:]) // a busy hub merges commits, so any smaller figure could be luck
		check(row.name+", first update", short.updates[0], row.firstLimit)
		check(row.name+", later updates", later[row.name], row.laterLimit)
		answers := "|"
		if short.answer > 0 {
			answers = fmt.Sprintf("%d | %d", whole.answer, short.answer)
		}
		_, err = fmt.Fprintf(out, "| %s | %d | %d | %d | %s |\n", row.name, slices.Max(whole.updates[1:]), short.updates[0], later[row.name], answers)
		if err != nil {
			return nil, err
		}
	}
	if later[ourNumber] > later[theirNumber] {
		missed = errors.Join(missed, fmt.Errorf("%s: %d bytes, and centrifuge needs %d", ourNumber, later[ourNumber], later[theirNumber]))
	}
	_, err = fmt.Fprintln(out)
	return missed, err
}

// numberBytes changes one number in a list of 3 KB twelve times, so that it also gains a digit.
func numberBytes(ctx context.Context, name string, differences bool) (sizes byteCounts, err error) {
	srv, err := start("server", name)
	if err != nil {
		return sizes, err
	}
	defer srv.stop()
	change := order{Do: "change", Page: pageNumber, Size: 3000}
	if _, err := srv.ask(change); err != nil {
		return sizes, err
	}
	page, err := readNumber(ctx, name, srv.addr, differences)
	if err != nil {
		return sizes, err
	}
	defer page.close()
	if sizes.answer, err = page.await(showing(), 0); err != nil {
		return sizes, err
	}
	for n := 2; n <= 13; n++ {
		if _, err := srv.ask(change); err != nil {
			return sizes, err
		}
		_, content, _ := strings.Cut(oneNumber(n, change.Size), ">") // Lockstep adds an attribute to the first tag
		size, err := page.await(showing(content), 0)
		if err != nil {
			return sizes, err
		}
		sizes.updates = append(sizes.updates, size)
	}
	return sizes, nil
}

func readNumber(ctx context.Context, name, addr string, differences bool) (*reader, error) {
	if name == "centrifuge" {
		return readCentrifuge(ctx, addr, pageNumber, differences)
	}
	token, err := scopeOf(http.DefaultClient, "http://"+addr+"/"+pageNumber)
	if err != nil {
		return nil, err
	}
	return readLockstep(ctx, http.DefaultClient, addr, token, differences)
}

// showing returns a function that reports whether one target of a page contains all the texts.
func showing(texts ...string) func(map[string]string) bool {
	return func(shows map[string]string) bool {
		for _, html := range shows {
			if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(html, text) }) {
				return true
			}
		}
		return len(texts) == 0
	}
}
