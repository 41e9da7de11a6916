package starter

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"slices"
)

// RecordFile is the file in which an application keeps the starter that it has got. Each later release must be able to read it.
//
// It is a zip archive, because a search and replace over the whole application would change a text file too, and the next update would
// then undo that replacement. Its name has no ".zip", which many developers let Git ignore. Its folder has a .gitattributes, which
// overrides a rule such as "* text".
const RecordFile = ".lockstep/starter"

// The entries of a record.
const (
	manifestEntry = "starter.json"
	filesFolder   = "files"
)

// ErrUnknown means that an application has no record.
var ErrUnknown = errors.New("this application lacks the file " + RecordFile)

// Record returns the content of the starter's record. It has no times, so the same update on two branches makes no conflict.
func (s Starter) Record() ([]byte, error) {
	manifest, err := json.MarshalIndent(s, "", "\t")
	if err != nil {
		return nil, err
	}
	entries := map[string][]byte{manifestEntry: manifest}
	for name, content := range s.Files {
		entries[filesFolder+"/"+name] = content
	}
	var record bytes.Buffer
	archive := zip.NewWriter(&record)
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		entry, err := archive.Create(name)
		if err != nil {
			return nil, err
		}
		if _, err := entry.Write(entries[name]); err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	return record.Bytes(), nil
}

// Of returns the starter that an application has got. Without a record, it returns ErrUnknown.
func Of(application fs.FS) (Starter, error) {
	s, err := readRecord(application, RecordFile)
	if errors.Is(err, fs.ErrNotExist) {
		return Starter{}, ErrUnknown
	}
	return s, err
}

// readRecord returns fs.ErrNotExist only if the record itself is missing, and not if it lacks an entry.
func readRecord(application fs.FS, name string) (Starter, error) {
	record, err := fs.ReadFile(application, name)
	if err != nil {
		return Starter{}, err
	}
	s, err := ParseRecord(record)
	if err != nil {
		return Starter{}, errors.New(name + " is damaged, so restore it from the history of Git: " + err.Error())
	}
	return s, nil
}

// ParseRecord returns the starter in the content of a record.
func ParseRecord(record []byte) (Starter, error) {
	archive, err := zip.NewReader(bytes.NewReader(record), int64(len(record)))
	if err != nil {
		return Starter{}, err
	}
	manifest, err := fs.ReadFile(archive, manifestEntry)
	if err != nil {
		return Starter{}, err
	}
	var s Starter
	if err := json.Unmarshal(manifest, &s); err != nil {
		return Starter{}, err
	}
	files, err := fs.Sub(archive, filesFolder)
	if err != nil {
		return Starter{}, err
	}
	s.Files, err = readFiles(files)
	return s, err
}
