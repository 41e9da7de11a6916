package uploads

import (
	"cmp"
	"fmt"
	"math"
	"path"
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

	entries := strings.FieldsFunc(strings.ToLower(tag.Get("accept")), func(r rune) bool { return r == ',' || r == ' ' })
	var names []string
	for _, entry := range entries {
		typ := cmp.Or(formats[entry].typ, entry)
		if !slices.Contains(families, typ) && mimetype.Lookup(typ) == nil {
			return Limits{}, fmt.Errorf(`accept:%q: %q cannot be detected from a file's content: use a media type such as "image/png", "image/*" or "text/plain"`,
				tag.Get("accept"), entry)
		}
		l.accept = append(l.accept, typ)
		if name := NameOf(entry); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	l.AcceptText = strings.Join(names, ", ")
	return l, nil
}

// NameOf returns what visitors call an entry of the tag accept. Extensions need no translation, so a family is shown as its common ones.
func NameOf(entry string) string {
	if common, ok := commonFormats[entry]; ok {
		return common
	}
	if typ := mimetype.Lookup(entry); typ != nil && typ.Extension() != "" {
		entry = typ.Extension()
	}
	if extension, ok := strings.CutPrefix(entry, "."); ok {
		return strings.ToUpper(extension)
	}
	return entry
}

var commonFormats = map[string]string{
	"image/*": "JPG, PNG, GIF, WEBP", "audio/*": "MP3, WAV, FLAC, OGG", "video/*": "MP4, MOV, WEBM", "text/*": "TXT, CSV",
	"font/*": "TTF, OTF, WOFF", "application/*": "PDF, DOCX, XLSX, ZIP",
}

var families = []string{"*/*", "image/*", "audio/*", "video/*", "text/*", "font/*", "application/*"}

// Detect returns the media type of a file that begins with head, and reports whether the limits accept it.
//
// The first bytes do not always tell an office document from other archives, or a table from other text. If they show only such a
// container, and the name has the extension of an accepted format in that container, the file is accepted with the container's type.
func (l Limits) Detect(head []byte, name string) (typ string, accepted bool) {
	detected := mimetype.Detect(head)
	typ, _, _ = strings.Cut(detected.String(), ";")
	named := formats[strings.ToLower(path.Ext(name))]
	return typ, len(l.accept) == 0 || slices.ContainsFunc(l.accept, func(want string) bool {
		return isOfType(detected, typ, want) || named.container == typ && matches(named.typ, want)
	})
}

// isOfType reports whether a file is of a type or of a special case of it, as a table is text. Types that can contain scripts
// must be wanted by name.
func isOfType(detected *mimetype.MIME, typ, want string) bool {
	switch {
	case want == "*/*", detected.Is(want):
		return true
	case typ == "image/svg+xml", typ == "text/html", typ == "application/xhtml+xml":
		return false
	case matches(typ, want):
		return true
	}
	for parent := detected.Parent(); parent != nil; parent = parent.Parent() {
		if parent.Is(want) {
			return want != "video/mp4" || strings.HasPrefix(typ, "video/") // HEIC and AVIF pictures have the same container
		}
	}
	return false
}

func matches(typ, want string) bool {
	family, wild := strings.CutSuffix(want, "*")
	return typ == want || wild && strings.HasPrefix(typ, family)
}

// format is the type of an extension, and the more general type that its first bytes may show.
type format struct{ typ, container string }

const (
	zip    = "application/zip"
	ole    = "application/x-ole-storage"
	plain  = "text/plain"
	office = "application/vnd.openxmlformats-officedocument."
	oasis  = "application/vnd.oasis.opendocument."
)

// formats does not come from package mime, whose table differs between hosts.
var formats = map[string]format{
	".png": {typ: "image/png"}, ".jpg": {typ: "image/jpeg"}, ".jpeg": {typ: "image/jpeg"}, ".gif": {typ: "image/gif"},
	".webp": {typ: "image/webp"}, ".avif": {typ: "image/avif"}, ".heic": {"image/heic", "image/heif"}, ".heif": {"image/heif", "image/heic"},
	".bmp": {typ: "image/bmp"}, ".tif": {typ: "image/tiff"}, ".tiff": {typ: "image/tiff"}, ".ico": {typ: "image/x-icon"},
	".svg": {typ: "image/svg+xml"},

	".mp3": {typ: "audio/mpeg"}, ".wav": {typ: "audio/wav"}, ".flac": {typ: "audio/flac"}, ".ogg": {typ: "audio/ogg"},
	".m4a": {"audio/x-m4a", "video/mp4"}, ".weba": {"audio/webm", "video/webm"},
	".mp4": {typ: "video/mp4"}, ".mov": {typ: "video/quicktime"}, ".webm": {typ: "video/webm"}, ".mkv": {typ: "video/matroska"},

	".txt": {typ: plain}, ".md": {typ: plain}, ".csv": {"text/csv", plain}, ".tsv": {"text/tab-separated-values", plain},
	".json": {typ: "application/json"}, ".xml": {"text/xml", plain}, ".html": {typ: "text/html"}, ".ics": {typ: "text/calendar"},
	".vcf": {typ: "text/vcard"}, ".rtf": {typ: "text/rtf"},

	".pdf": {typ: "application/pdf"}, ".epub": {"application/epub+zip", zip},
	".docx": {office + "wordprocessingml.document", zip}, ".xlsx": {office + "spreadsheetml.sheet", zip},
	".pptx": {office + "presentationml.presentation", zip},
	".doc":  {"application/msword", ole}, ".xls": {"application/vnd.ms-excel", ole}, ".ppt": {"application/vnd.ms-powerpoint", ole},
	".odt": {oasis + "text", zip}, ".ods": {oasis + "spreadsheet", zip}, ".odp": {oasis + "presentation", zip},

	".zip": {typ: zip}, ".gz": {typ: "application/gzip"}, ".tar": {typ: "application/x-tar"}, ".7z": {typ: "application/x-7z-compressed"},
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
