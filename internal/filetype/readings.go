package filetype

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/gabriel-vasile/mimetype"
)

// A reading is one way to understand a file. The first bytes often allow several: a table is also text, and an office document is
// also an archive.
type reading struct {
	typ      string
	storedAs string // if it is not typ
}

func (r reading) storedType() string { return cmp.Or(r.storedAs, r.typ) }

// isWantedBy reports whether a media type or a family includes the reading. Pages must be wanted by name.
func (r reading) isWantedBy(want string) bool {
	if want == "*/*" || want == r.typ {
		return true
	}
	if isPage(r.typ) {
		return false
	}
	if family, ok := strings.CutSuffix(want, "*"); ok {
		return slices.ContainsFunc(byType[r.typ].names(r.typ), func(name string) bool { return strings.HasPrefix(name, family) })
	}
	return isA(r.typ, want)
}

// readingsOf returns the readings of a file that begins with head, the best one first. There is at least one.
//
// The content decides whether the file is a page or a program. Otherwise the name comes first, if the content fits it.
func readingsOf(head []byte, name string) []reading {
	named := byExtension[strings.ToLower(path.Ext(name))]
	c := examine(head, named)

	var types []string
	if i := slices.IndexFunc(named, c.fits); i >= 0 {
		types = append(types, named[i].typ)
	}
	types = append(types, c.typ)
	if isPage(c.typ) {
		return readingsAs(types, "")
	}
	if c.isText {
		types = append(types, plain)
	}
	if types[0] == script || types[0] == styles { // a browser could run these, so only a tag can choose them
		types = append([]string{plain}, types...)
	}
	storedAs := ""
	if c.resemblesHTML && !isA(types[0], xml) && !isPage(types[0]) {
		storedAs = plain
	}
	return append(readingsAs(types, storedAs), readingsAs(c.unlikely, "")...)
}

func readingsAs(types []string, storedAs string) []reading {
	var readings []reading
	for _, typ := range types {
		readings = append(readings, reading{typ, storedAs})
	}
	return readings
}

// content is what the first bytes of a file show.
type content struct {
	head          []byte
	typ           string
	unlikely      []string // other types that the bytes allow
	isText        bool
	resemblesHTML bool // it begins with a comment or a tag, but is no page
}

// examine finds the type of the content. It uses the formats of the file's extension only where the bytes leave a doubt.
func examine(head []byte, named []format) content {
	c := content{head: head, typ: detect(head)}
	if c.typ == pdf && !beginsAsPDF(head) && !hasType(named, pdf) {
		// Readers of PDF skip what precedes the mark. But an archive or an e-mail can contain it too.
		c.head = bytes.ReplaceAll(head, []byte("%PDF-"), []byte("%pdf-"))
		if other := detect(c.head); other != Unknown {
			c.typ, c.unlikely = other, []string{pdf}
		}
	}
	if c.typ == exe && isTar(head) { // it begins with the name of its first file
		c.typ = tarball
	}

	isNamedAsText := slices.ContainsFunc(named, format.isText)
	text, hasMark := decodeText(c.head)
	switch {
	case c.typ == pdf:
		return c
	case c.typ == exe: // the detector needs only "MZ" for that
		c.isText = isMostlyText(text) && bytes.IndexByte(text, 0) < 0
	case c.typ == Unknown:
		c.isText = isNamedAsText && isMostlyText(text)
	case c.typ == plain && !isMostlyText(text): // any byte order mark is enough for the detector, and examineText would miss a page in UTF-32
		c.typ = Unknown
	case isA(c.typ, plain):
		c.isText = true
	default: // a text can begin like any signature
		c.isText = isCleanText(text) && (isNamedAsText || hasMark)
	}
	if !c.isText {
		c.unlikely = append(c.unlikely, asSound(head, c.typ)...)
		return c
	}
	if c.typ != exe && c.typ != html {
		c.unlikely = append(c.unlikely, c.typ)
	}
	c.examineText(text, named)
	return c
}

// examineText sets the type of a text. The detector takes much for a page that only begins like one or contains one, and misses some
// pages. So the first element decides that.
func (c *content) examineText(text []byte, named []format) {
	if c.typ = detect(text); !isA(c.typ, plain) {
		c.typ = plain
	}
	root, isMarkup := rootOf(text)
	isXML := c.typ == svg || isA(c.typ, xml) // with a declaration or a namespace
	switch {
	case isProgram(c.typ):
	case isMarkup && slices.ContainsFunc(named, format.isTemplate):
		c.readAsText()
	case root == "svg" && (isXML || bytes.Contains(text, []byte("http://www.w3.org/2000/svg"))):
		c.typ = svg
	case isMarkup && (root == "svg" || root == "") && hasType(named, svg): // a licence can be longer than the head
		c.typ = svg
	case root == "html" && isXML && (isPage(c.typ) || bytes.Contains(text, []byte("http://www.w3.org/1999/xhtml"))):
		c.typ = xhtml
	case root == "html" && !isXML:
		c.typ = html
	case isMarkup && (hasType(named, html) || hasType(named, xhtml)):
		c.typ = html
	case c.typ == html:
		c.readAsText()
	case isPage(c.typ):
		c.typ = xml
	}
}

// readAsText makes markup a text that only resembles a page. A tag that names HTML still accepts what the detector has taken for that.
func (c *content) readAsText() {
	if c.typ == html {
		c.unlikely = append(c.unlikely, html)
	}
	c.typ, c.resemblesHTML = plain, true
}

// fits reports whether the content can be a file of a format.
func (c content) fits(f format) bool {
	switch {
	case c.typ == f.typ, slices.Contains(f.seenAs, c.typ):
		return true
	case isPage(c.typ), isProgram(c.typ):
		return false
	case c.isText && f.isText():
		return true
	}
	return isA(c.typ, f.typ) || f.begins != nil && f.begins(c.head)
}

// asSound returns the type of a recording in the container of a video, if head shows a track of sound and none of pictures. Browsers
// record sound like that.
func asSound(head []byte, typ string) []string {
	has := func(marks ...string) bool {
		return slices.ContainsFunc(marks, func(mark string) bool { return bytes.Contains(head, []byte(mark)) })
	}
	switch {
	case typ == "video/webm" && has("A_OPUS", "A_VORBIS") && !has("V_VP", "V_AV1", "V_MPEG"):
		return []string{"audio/webm"}
	case isA(typ, mp4) && has("soun") && !has("vide"):
		return []string{"audio/mp4"}
	}
	return nil
}

func detect(head []byte) string {
	typ, _, _ := strings.Cut(mimetype.Detect(head).String(), ";")
	return typ
}

func beginsAsPDF(head []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeft(head, "\uFEFF \t\r\n"), []byte("%PDF-"))
}

func hasType(formats []format, typ string) bool {
	return slices.ContainsFunc(formats, func(f format) bool { return f.typ == typ })
}

// isA reports whether a type is another one or a special case of it, as a table is text.
func isA(typ, general string) bool {
	known := mimetype.Lookup(typ)
	if known == nil {
		return typ == general
	}
	if general == mp4 && !strings.HasPrefix(typ, "video/") { // HEIC and AVIF pictures have the same container
		return false
	}
	for ; known != nil; known = known.Parent() {
		if known.Is(general) {
			return true
		}
	}
	return false
}

// isPage reports whether a browser would run the scripts in a file of a type.
func isPage(typ string) bool { return typ == html || typ == xhtml || typ == svg }

// isProgram reports whether a type is that of a program, also of one that is a special case of a text or an archive.
func isProgram(typ string) bool { return isA(typ, elf) || slices.Contains(programs, typ) }

var programs = []string{
	elf, exe, "application/x-mach-binary", "application/x-ms-installer", "application/java-archive", "application/vnd.android.package-archive",
	script, "text/x-lua", "text/x-perl", php, "text/x-python", "text/x-ruby", "text/x-shellscript", "text/x-tcl",
}
