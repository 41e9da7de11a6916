package uploads

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/gabriel-vasile/mimetype"
)

// Head is the number of bytes from which the type of a file is detected. static/upload.js has the same number.
const Head = 4096

// Unknown is the type of a file whose content is not recognized.
const Unknown = "application/octet-stream"

// Limits are what the tags of a field allow.
type Limits struct {
	Max        int64  // bytes of one file
	MaxText    string // Max for visitors: "10 MB"
	Count      int
	AcceptText string // the accepted types for visitors

	accept []string // media types, also like "image/*"; empty for any
}

var units = map[string]float64{"": 1, "b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "kib": 1 << 10, "mib": 1 << 20, "gib": 1 << 30}

// LimitsOf reads the tags max, count and accept of a field that takes one file, or many.
func LimitsOf(tag reflect.StructTag, many bool) (Limits, error) {
	size := cmp.Or(tag.Get("max"), "10MB")
	digits := strings.TrimRightFunc(size, func(r rune) bool { return unicode.IsLetter(r) || r == ' ' })
	unit := strings.TrimSpace(size[len(digits):])
	number, _ := strconv.ParseFloat(digits, 64)
	bytes := math.Round(number * units[strings.ToLower(unit)])
	if !(bytes >= 1 && bytes <= 1<<42) {
		return Limits{}, fmt.Errorf(`max:%q must be a size from 1B to 4096GiB, such as "10MB"`, size)
	}
	l := Limits{Max: int64(bytes), MaxText: digits + " " + cmp.Or(unit, "B"), Count: 1}

	if many {
		l.Count = 10
	}
	if count, ok := tag.Lookup("count"); ok {
		if l.Count, _ = strconv.Atoi(count); l.Count < 1 || l.Count > 1000 || !many && l.Count > 1 {
			return Limits{}, fmt.Errorf("count:%q must be a number from 1 to 1000, and only a slice takes more than 1 file", count)
		}
	}

	var names []string
	for entry := range strings.FieldsFuncSeq(strings.ToLower(tag.Get("accept")), func(r rune) bool { return r == ',' || r == ' ' }) {
		types := typesOf(entry)
		if len(types) == 0 {
			return Limits{}, fmt.Errorf(`accept:%q: %q is not a known extension or media type: use one such as ".png", "image/png" or "image/*", `+
				`or "text/plain" for any text and "application/octet-stream" for any other file`, tag.Get("accept"), entry)
		}
		l.accept = append(l.accept, types...)
		if name := NameOf(entry); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	l.AcceptText = strings.Join(names, ", ")
	return l, nil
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
	if f, ok := byType[entry]; ok {
		entry, _, _ = strings.Cut(f.extensions, " ")
	} else if typ := mimetype.Lookup(entry); typ != nil {
		entry = cmp.Or(typ.Extension(), entry)
	}
	if extension, ok := strings.CutPrefix(entry, "."); ok {
		return strings.ToUpper(extension)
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

var withoutExtension = map[string]string{ole: "OLE", "application/x-elf": "ELF", "application/x-executable": "ELF"}

// Detect returns the media type of a file that begins with head, and reports whether the limits accept it. The type is the file's
// first reading that the limits accept, or else its first reading.
func (l Limits) Detect(head []byte, name string) (typ string, accepted bool) {
	readings := readingsOf(head, name)
	for _, r := range readings {
		if len(l.accept) == 0 || slices.ContainsFunc(l.accept, r.isWantedBy) {
			return r.storedType(), true
		}
	}
	return readings[0].storedType(), false
}

// CleanName returns the name of an uploaded file as text of at most 255 bytes, without folders and without characters that control
// how text is shown.
func CleanName(name string) string {
	name = strings.ReplaceAll(name, "%22", `"`) // as browsers send it
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(name, "\uFFFD"))
	if len(name) > 255 {
		name = strings.ToValidUTF8(name[:200]+"…"+name[len(name)-50:], "")
	}
	return cmp.Or(strings.TrimSpace(name), "file")
}
