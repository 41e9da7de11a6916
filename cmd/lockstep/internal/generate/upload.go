package generate

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// upload is what a field of the type file accepts.
type upload struct {
	max    string // the tag of that name
	accept string // the same; "" for any file
}

// defaultMaxFile is written into the tag, so that developers see where to change it.
const defaultMaxFile = "10MB"

var (
	fileSize     = regexp.MustCompile(`^([1-9]\d{0,3}) ?([kmg])b$`)
	sizeUnits    = map[string]string{"k": "kB", "m": "MB", "g": "GB"}
	acceptedTags = map[string]string{"image": "image/*", "pdf": "application/pdf"}
)

// parseUpload reads what follows the type in scan:file:pdf,image,20MB.
func (f *field) parseUpload(typed string) error {
	var size string
	var accepted []string
	for _, word := range strings.FieldsFunc(strings.ToLower(typed), func(r rune) bool { return r == ',' || r == ':' }) {
		word = strings.Trim(word, " .")
		switch parts := fileSize.FindStringSubmatch(word); {
		case parts != nil && size == "":
			size = parts[1] + sizeUnits[parts[2]]
		case acceptedTags[word] != "":
			accepted = append(accepted, acceptedTags[word])
		default:
			return fmt.Errorf("a file takes image, pdf and one size, as in %s:file:pdf,20MB, and not %q: "+
				"for other types, give the generated field the tag accept", f.Name, word)
		}
	}
	f.upload = &upload{max: cmp.Or(size, defaultMaxFile), accept: strings.Join(accepted, ",")}
	return nil
}

// argument returns what parseUpload reads, or "" for a field that is no file.
func (u *upload) argument() string {
	if u == nil {
		return ""
	}
	words := u.accept + textIf(u.accept != "", ",") + u.max
	for word, tag := range acceptedTags {
		words = strings.ReplaceAll(words, tag, word)
	}
	return words
}

func (u *upload) tags() string {
	if u == nil {
		return ""
	}
	return "max:" + strconv.Quote(u.max) + textIf(u.accept != "", " accept:"+strconv.Quote(u.accept))
}

// IsFile reports whether the field holds an uploaded file.
func (f *field) IsFile() bool { return f.upload != nil }

// Files returns the fields that hold an uploaded file.
func (r *resource) Files() []*field { return r.fieldsWhere((*field).IsFile) }

// editName returns the name of the struct's second field for a file, or "".
func (f *field) editName() name { return name(textIf(f.IsFile(), string(f.Name)+"_edit")) }

// SampleFile returns the name and the content of a file that the field accepts, as fields of a webtest.File.
func (f *field) SampleFile() string {
	if f.upload.accept == acceptedTags["pdf"] {
		return `Name: "sample.pdf", Content: []byte("%PDF-1.4\n")`
	}
	return `Name: "sample.gif", Content: []byte("GIF89a\x01\x00\x01\x00\x00\x00\x00;")`
}
