package csvfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
)

var (
	utf16Little = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	utf16Big    = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)

	markup = regexp.MustCompile(`(?i)^\s*<(?:\?xml|!doctype|html|table|head|meta)\b`)
)

// byteOrderMarks has UTF-32 first, because its mark begins like that of UTF-16.
var byteOrderMarks = []struct {
	mark, name string
	encoding   encoding.Encoding
}{
	{"\xFF\xFE\x00\x00", "UTF-32", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)},
	{"\x00\x00\xFE\xFF", "UTF-32", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)},
	{"\xFF\xFE", "UTF-16", utf16Little},
	{"\xFE\xFF", "UTF-16", utf16Big},
}

func (f *File) findEncoding() error {
	start, err := io.ReadAll(io.LimitReader(f.content, 4096))
	if err != nil {
		return err
	}
	begins := func(signature string) bool { return bytes.HasPrefix(start, []byte(signature)) }
	switch {
	case begins("PK\x03\x04"), begins("\xD0\xCF\x11\xE0"):
		return Refuse(textSpreadsheet)
	case begins("%PDF-"), begins("\x1F\x8B"), begins(`{\rtf`):
		return Refuse(textNoText)
	}
	for _, bom := range byteOrderMarks {
		if begins(bom.mark) {
			f.Encoding, f.encoding, f.HasBOM = bom.name, bom.encoding, true
			return nil
		}
	}
	if wide := utf16Of(start); wide != nil {
		f.Encoding, f.encoding = "UTF-16", wide
		return nil
	}
	if bytes.ContainsRune(start, 0) {
		return Refuse(textNoText)
	}
	f.HasBOM = begins("\uFEFF")
	return f.chooseUTF8OrWindows()
}

// utf16Of recognizes UTF-16 by the zero that each digit, separator and Latin letter has. It returns nil for other encodings.
func utf16Of(start []byte) encoding.Encoding {
	var zeros [2]int // at even and at odd positions
	for i, b := range start {
		if b == 0 {
			zeros[i%2]++
		}
	}
	switch least := len(start) / 20; {
	case zeros[1] > max(least, 4*zeros[0]):
		return utf16Little
	case zeros[0] > max(least, 4*zeros[1]):
		return utf16Big
	}
	return nil
}

// chooseUTF8OrWindows reads the whole file, because its only accent can be in the last line.
func (f *File) chooseUTF8OrWindows() error {
	if _, err := f.content.Seek(0, io.SeekStart); err != nil {
		return err
	}
	content := bufio.NewReader(f.content)
	var valid, invalid, firstInvalidLine int // of the characters outside of ASCII
	for line := 1; ; {
		r, size, err := content.ReadRune()
		if errors.Is(err, io.EOF) {
			break
		}
		switch {
		case err != nil:
			return err
		case r == '\n':
			line++
		case size > 1:
			valid++
		case r == utf8.RuneError:
			if invalid++; invalid == 1 {
				firstInvalidLine = line
			}
		}
	}
	switch {
	case invalid == 0:
		f.Encoding, f.encoding = "UTF-8", encoding.Nop
	case !f.HasBOM && valid*20 < invalid: // a few pairs of Windows-1252, such as ß“, are valid UTF-8 by chance
		f.Encoding, f.encoding = "Windows-1252", charmap.Windows1252
	default:
		return refuseAt(textMixedEncoding, firstInvalidLine)
	}
	return nil
}

// text returns the content from its start, in UTF-8, without byte order marks, and with \n at the end of each line.
func (f *File) text() (io.Reader, error) {
	if _, err := f.content.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	withoutBOM := runes.Remove(runes.Predicate(func(r rune) bool { return r == '\uFEFF' }))
	return transform.NewReader(f.content, transform.Chain(f.encoding.NewDecoder(), withoutBOM, &lineEnds{})), nil
}

// lineEnds turns \r\n and \r into \n. Package csv does not end a line at a lone \r, which "CSV (Macintosh)" has.
type lineEnds struct {
	afterReturn bool
}

// Reset implements transform.Transformer.
func (l *lineEnds) Reset() { l.afterReturn = false }

// Transform implements transform.Transformer.
func (l *lineEnds) Transform(to, from []byte, _ bool) (written, read int, err error) {
	for i, b := range from {
		if written == len(to) {
			return written, i, transform.ErrShortDst
		}
		isSecondHalf := b == '\n' && l.afterReturn
		if l.afterReturn = b == '\r'; l.afterReturn {
			b = '\n'
		}
		if !isSecondHalf {
			to[written] = b
			written++
		}
	}
	return written, len(from), nil
}
