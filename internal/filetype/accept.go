// Package filetype finds the type of a file from its first bytes and its name, and reads the tag accept of a field.
package filetype

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gabriel-vasile/mimetype"
)

// Head is the number of bytes from which the type of a file is detected. The client's upload.js has the same number.
const Head = 4096

// Unknown is the type of a file whose content is not recognized.
const Unknown = "application/octet-stream"

// Accept is the meaning of a tag accept. The zero value accepts any file.
type Accept struct {
	entries []string // of the tag, in lower case
	types   []string // the media types that they stand for, also like "image/*"
	others  []string // the extensions among them that no format has
}

var extension = regexp.MustCompile(`^(\.[\w+-]+)+$`)

// ParseAccept reads the value of a tag accept.
func ParseAccept(tag string) (Accept, error) {
	a := Accept{entries: strings.Fields(strings.ReplaceAll(strings.ToLower(tag), ",", " "))}
	for _, entry := range a.entries {
		switch types := typesOf(entry); {
		case len(types) > 0:
			a.types = append(a.types, types...)
		case extension.MatchString(entry):
			a.others = append(a.others, entry)
		default:
			return Accept{}, fmt.Errorf(`accept:%q: %q is not an extension or a known media type: use one such as ".png", "image/png" or "image/*", `+
				`or "text/plain" for any text and "application/octet-stream" for any other file`, tag, entry)
		}
	}
	return a, nil
}

// Detect returns the media type of a file that begins with head, and reports whether it is accepted. The type is the file's
// first reading that is accepted, or else its first reading.
func (a Accept) Detect(head []byte, name string) (typ string, accepted bool) {
	readings := readingsOf(head, name)
	for _, r := range readings {
		if len(a.entries) == 0 || slices.ContainsFunc(a.types, r.isWantedBy) {
			return r.storedType(), true
		}
	}
	return readings[0].storedType(), a.acceptsByName(name, readings[0].typ)
}

// acceptsByName reports whether a file has an extension of the tag that no format has. Any text or other harmless content can be such a
// file, and a binary program only if that is its usual extension.
func (a Accept) acceptsByName(name, typ string) bool {
	isBinaryProgram := isProgram(typ) && !isA(typ, plain)
	return !isPage(typ) && slices.ContainsFunc(a.others, func(other string) bool {
		return strings.HasSuffix(strings.ToLower(name), other) && (!isBinaryProgram || slices.Contains(extensionsOf(typ), other))
	})
}

// Names returns the accepted types for visitors.
func (a Accept) Names() string {
	var names []string
	for _, entry := range a.entries {
		names = appendNew(names, NameOf(entry))
	}
	return strings.Join(names, ", ")
}

// Attribute returns the attribute accept of a file input, or "" if the browser must offer all files.
//
// A browser hides the files whose media type its operating system does not know, so the extensions of such a type are added. HTML has
// families only for pictures, sound and video.
func (a Accept) Attribute() string {
	var offered []string
	for _, entry := range a.entries {
		entry, _, _ = strings.Cut(entry, ";")
		_, isFamily := families[entry]
		switch {
		case slices.Contains(knownToBrowsers, entry):
			offered = appendNew(offered, entry)
		case isFamily, entry == Unknown:
			return ""
		case strings.HasPrefix(entry, "."):
			offered = appendNew(offered, entry, path.Ext(entry)) // some file dialogs see only the last part of ".tar.gz"
		default:
			offered = appendNew(offered, entry)
			offered = appendNew(offered, extensionsOf(entry)...)
		}
	}
	return strings.Join(offered, ",")
}

// knownToBrowsers get no extensions, because phones offer the camera and the gallery only for types that they know.
var knownToBrowsers = []string{"image/*", "audio/*", "video/*", "image/jpeg", "image/png", "image/gif", "image/webp", "audio/mpeg", mp4, pdf}

func appendNew(list []string, values ...string) []string {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

// extensionsOf returns the extensions of a media type, the most common one first.
func extensionsOf(typ string) []string {
	if f, ok := byType[typ]; ok {
		return strings.Fields(f.extensions)
	}
	if known := mimetype.Lookup(typ); known != nil {
		return strings.Fields(known.Extension())
	}
	return nil
}

// typesOf returns the media types that an entry of the tag accept stands for. An entry that is not known has none.
func typesOf(entry string) []string {
	var types []string
	for _, f := range byExtension[entry] {
		types = append(types, f.typ)
	}
	if entry == ".md" { // many people write Markdown in a .txt file
		types = append(types, plain)
	}
	typ, _, _ := strings.Cut(entry, ";")
	if f, ok := byType[typ]; ok {
		types = append(types, f.typ)
	}
	if _, isFamily := families[typ]; isFamily || mimetype.Lookup(typ) != nil {
		types = append(types, typ)
	}
	return types
}

// NameOf returns what visitors call a media type or an entry of the tag accept. Extensions need no translation, so a family is
// shown as its common ones.
func NameOf(entry string) string {
	if name := cmp.Or(families[entry], withoutExtension[entry]); name != "" {
		return name
	}
	entry, _, _ = strings.Cut(entry, ";")
	if extensions := extensionsOf(entry); len(extensions) > 0 {
		entry = extensions[0]
	}
	if name, ok := strings.CutPrefix(entry, "."); ok {
		return strings.ToUpper(name)
	}
	return entry
}

var families = map[string]string{
	"*/*":           "",
	"application/*": "PDF, DOCX, XLSX, ZIP",
	"audio/*":       "MP3, WAV, FLAC, OGG",
	"font/*":        "TTF, OTF, WOFF",
	"image/*":       "JPG, PNG, GIF, WEBP",
	"message/*":     "EML",
	"model/*":       "STL, OBJ, GLB",
	"text/*":        "TXT, CSV",
	"video/*":       "MP4, MOV, WEBM",
}

var withoutExtension = map[string]string{ole: "OLE", elf: "ELF", "application/x-executable": "ELF"}
