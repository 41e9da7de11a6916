package web

import (
	"mime"
	"net/http"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// charset is a declared encoding with one byte for each character. The zero value stands for UTF-8, and for those that are not known.
type charset struct{ table *charmap.Charmap }

// charsets has the encodings by their names, in lower case and without separators.
var charsets = map[string]*charmap.Charmap{
	// Browsers read these as Windows-1252, which has letters where they have control characters.
	"iso88591": charmap.Windows1252, "latin1": charmap.Windows1252, "windows1252": charmap.Windows1252, "cp1252": charmap.Windows1252,

	"iso88592": charmap.ISO8859_2, "iso88595": charmap.ISO8859_5, "iso88597": charmap.ISO8859_7, "iso88599": charmap.Windows1254,
	"iso885915": charmap.ISO8859_15, "koi8r": charmap.KOI8R,
	"windows1250": charmap.Windows1250, "windows1251": charmap.Windows1251, "windows1253": charmap.Windows1253, "windows1254": charmap.Windows1254,
}

var separators = strings.NewReplacer("-", "", "_", "")

// charsetOf returns the charset of the header Content-Type.
func charsetOf(h http.Header) charset {
	_, parameters, _ := mime.ParseMediaType(h.Get("Content-Type"))
	return charset{charsets[separators.Replace(strings.ToLower(parameters["charset"]))]}
}

// decode returns a text in UTF-8. Valid UTF-8 stays as it is, because some clients declare ISO-8859-1 for whatever they send.
func (c charset) decode(text []byte) []byte {
	if c.table == nil || utf8.Valid(text) {
		return text
	}
	decoded := make([]byte, 0, 2*len(text))
	for _, b := range text {
		decoded = utf8.AppendRune(decoded, c.table.DecodeByte(b))
	}
	return decoded
}

func (c charset) decodeText(text string) string {
	if c.table == nil {
		return text
	}
	return string(c.decode([]byte(text)))
}
