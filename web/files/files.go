// Package files stores the files that visitors upload, and reads, serves and deletes them. Most applications call [Dir] and [Delete],
// and [Open] to read a file themselves.
//
// An application names a [Store] in web.Config.Files, and gives the input of a form a field of the type actors.File:
//
//	store := files.Dir("uploads") // or s3.New(client, "bucket")
//	live, err := web.New(rt, web.Config{Files: store})
//
// The handler of the form gets the description of the file, and keeps it in its state or in a row. With that description, web.Live.File
// and [Serve] send the file to a browser, [Open] reads it, and [Delete] deletes it.
//
// # Layout
//
// An upload is an object in the folder "lockstep-unused", where it is deleted after a time. Before a submit is tried, the upload is
// copied into the folder that has the name of the file's Key. Each try has a copy of its own, which only that try deletes if it is
// refused, or a later one that keeps its own copy. So a file exists as long as any try may have committed, without a lock between
// processes. The copies in a folder are equal, and usually there is one.
package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/internal/stall"
)

// Store holds objects. The name of an object is FOLDER/NAME, and both parts consist of ASCII letters, digits and hyphens. The library
// writes each name once.
//
// The methods are called concurrently, also by several processes. What a method has done must be durable and visible to all
// processes when it returns.
//
// The library gives up a call after 30 s without progress, and ends its context. Each read from the content of Put is progress, and waiting
// for the visitor does not count. Put and Copy get another second for each MB that they have to store. Sweep has ten minutes.
type Store interface {
	// Put stores what it reads from content, without holding all of it in memory. If that fails, it leaves no part of an
	// object. The content of an upload is an *io.LimitedReader, so a store can know how large it is at most.
	Put(ctx context.Context, name string, content io.Reader) error
	// Copy makes an object with the content of another, which appears whole or not at all. The error wraps fs.ErrNotExist if
	// from does not exist.
	Copy(ctx context.Context, from, to string) error
	// Open returns the content of an object, which can be read until ctx ends. The error wraps fs.ErrNotExist if there is none.
	Open(ctx context.Context, name string) (io.ReadSeekCloser, error)
	// List returns the names of the objects in a folder, as FOLDER/NAME, in any order. A folder that does not exist has none.
	List(ctx context.Context, folder string) ([]string, error)
	// Delete deletes an object. It returns nil if there is none.
	Delete(ctx context.Context, name string) error
	// Sweep deletes the objects of a folder that were written before a time, and what an interrupted Put or Copy has left
	// before that time.
	Sweep(ctx context.Context, folder string, before time.Time) error
}

// Open returns the content of a file, which can be read until ctx ends. The caller closes it. Only the Key of the file is used. The
// error wraps fs.ErrNotExist if the file is deleted or zero.
func Open(ctx context.Context, s Store, f actors.File) (io.ReadSeekCloser, error) {
	content, err := open(ctx, s, f)
	if err != nil {
		return nil, err
	}
	return content.ForApplication(), nil
}

func open(ctx context.Context, store Store, f actors.File) (*stall.Content, error) {
	s := stall.New(store, stall.Logger(ctx))
	var listed []string
	for {
		copies, err := copiesOf(ctx, s, f)
		if err != nil {
			return nil, fmt.Errorf("open file: %w", err)
		}
		if slices.Equal(copies, listed) {
			return nil, fmt.Errorf("open file: %w", fs.ErrNotExist)
		}
		for _, name := range copies {
			switch content, err := s.Open(ctx, name); {
			case err == nil:
				return content, nil
			case !errors.Is(err, fs.ErrNotExist):
				return nil, fmt.Errorf("open file: %w", err)
			}
		}
		listed = copies // a repeated submit may have replaced them
	}
}

// Delete deletes the content of a file. Only the Key of the file is used. It returns nil if the file is deleted already or zero.
// Call it after the commit that removes the file from the state or the row, for example in an effect. The function of
// web.Handle also calls it before it rejects an input, because Handle keeps its files.
func Delete(ctx context.Context, s Store, f actors.File) error {
	limited := stall.New(s, stall.Logger(ctx))
	copies, err := copiesOf(ctx, limited, f)
	for _, name := range copies {
		err = errors.Join(err, limited.Delete(ctx, name))
	}
	if err != nil {
		return fmt.Errorf("delete file: %w", err)
	}
	return nil
}

// copiesOf returns the objects that hold the content of a file. A key that the library cannot have made has none.
func copiesOf(ctx context.Context, s *stall.Store, f actors.File) ([]string, error) {
	if !isHex(f.Key) {
		return nil, nil
	}
	copies, err := s.List(ctx, f.Key)
	slices.Sort(copies)
	return copies, err
}

func isHex(s string) bool {
	return s != "" && len(s) <= 64 && strings.Trim(s, "0123456789abcdef") == ""
}
