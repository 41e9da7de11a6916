package web

import (
	"bytes"
	"cmp"
	"fmt"
	"mime"
	"net/http"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"

	"github.com/lockstep-go/lockstep/internal/texts"
)

var textWrongCharset = texts.New("The charset of this request is unknown or does not fit its text. Please send it in UTF-8, and declare that.")

// charset is a name that browsers know for an encoding. The zero value stands for UTF-8.
type charset string

// charsetOf returns the charset of the header Content-Type.
func charsetOf(h http.Header) charset {
	_, parameters, _ := mime.ParseMediaType(h.Get("Content-Type"))
	return charset(parameters["charset"])
}

// decode returns a text in UTF-8, or an *Error. It leaves the check of a text that is declared as UTF-8 to the decoding of its field.
func (c charset) decode(text []byte) ([]byte, error) {
	declared, err := htmlindex.Get(cmp.Or(string(c), "utf-8"))
	if err != nil {
		return nil, c.refuse("is unknown")
	}
	if declared == unicode.UTF8 {
		return text, nil
	}
	// Some clients declare ISO-8859-1 for whatever they send. Such a charset reads any bytes, and would store ü as Ã¼. A charset with
	// several bytes for a letter is believed, because a short text in it can be valid UTF-8 by chance.
	if _, hasSingleBytes := declared.(*charmap.Charmap); hasSingleBytes && utf8.Valid(text) && utf8.RuneCount(text) < len(text) {
		return nil, c.refuse("is declared for a text in UTF-8")
	}
	decoded, err := declared.NewDecoder().Bytes(text)
	if err != nil || bytes.ContainsRune(decoded, utf8.RuneError) {
		return nil, c.refuse("lacks a character of the text")
	}
	return decoded, nil
}

func (c charset) refuse(reason string) error {
	cause := fmt.Errorf("the charset %q %s", clip(string(c)), reason)
	return &Error{Status: http.StatusUnsupportedMediaType, Code: CodeUnsupportedType, Text: textWrongCharset, Cause: cause}
}

// addEncodedValue is addValue for a name and a value that each have a charset.
func (p *post) addEncodedValue(name string, ofName charset, value string, ofValue charset) error {
	decodedName, wrongName := ofName.decode([]byte(name))
	decodedValue, wrongValue := ofValue.decode([]byte(value))
	if err := cmp.Or(wrongName, wrongValue); err != nil {
		return err
	}
	p.addValue(string(decodedName), string(decodedValue))
	return nil
}
