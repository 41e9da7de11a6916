package filetype

import (
	"bytes"
	"slices"
	"strings"
)

// format describes the files that have one of some extensions.
type format struct {
	extensions string // separated by spaces; visitors see the first
	typ        string
	aliases    string // other names of the type in a tag, beside those that the detector knows; separated by spaces

	seenAs []string               // other types that the detector can report for such a file
	begins func(head []byte) bool // recognizes files that the detector does not; can be nil
}

func (f format) isText() bool { return slices.Contains(f.seenAs, plain) }

// isTemplate reports whether the files are source code that can begin like a page.
func (f format) isTemplate() bool { return !isPage(f.typ) && slices.Contains(f.seenAs, html) }

// names returns a type and the format's aliases.
func (f format) names(typ string) []string { return append(strings.Fields(f.aliases), typ) }

const (
	elf     = "application/x-elf"
	exe     = "application/vnd.microsoft.portable-executable"
	html    = "text/html"
	mp4     = "video/mp4"
	ole     = "application/x-ole-storage"
	pdf     = "application/pdf"
	php     = "text/x-php"
	plain   = "text/plain"
	script  = "text/javascript"
	styles  = "text/css"
	svg     = "image/svg+xml"
	tarball = "application/x-tar"
	xhtml   = "application/xhtml+xml"
	xml     = "text/xml"
	zip     = "application/zip"

	office = "application/vnd.openxmlformats-officedocument."
	docx   = office + "wordprocessingml.document"
	pptx   = office + "presentationml.presentation"
	xlsx   = office + "spreadsheetml.sheet"
	oasis  = "application/vnd.oasis.opendocument."
)

// What the detector reports for files that share a container.
var (
	asText    = []string{plain}
	asZip     = []string{zip}
	asUnknown = []string{Unknown}
	asTIFF    = []string{"image/tiff"}
	asMP3     = []string{"audio/mpeg"} // for all that begins with an ID3 tag
	asHEIF    = []string{"image/heic", "image/heif", "image/heic-sequence", "image/heif-sequence"}
	asOgg     = []string{"application/ogg", "audio/ogg", "video/ogg"}
	asEBML    = []string{"video/webm", "video/matroska"}
	asASF     = []string{"video/x-ms-asf"}
	asMovie   = []string{mp4, "video/quicktime", "video/x-m4v", "video/3gpp", "video/3gpp2", "audio/mp4", "audio/x-m4a"}

	asTemplate = []string{plain, html, php}

	// A document with a password is in the old container.
	asWord       = []string{zip, ole, docx}
	asExcel      = []string{zip, ole, xlsx}
	asPowerPoint = []string{zip, ole, pptx}
	// The detector guesses among these, and documents contain each other. Programs also export RTF and XML as .doc, and any text as .xls.
	asOldOffice = []string{ole, "application/msword", "application/vnd.ms-excel", "application/vnd.ms-powerpoint"}
	asOldWord   = append([]string{"text/rtf", xml}, asOldOffice...)
	asOldExcel  = append([]string{plain}, asOldOffice...)
)

// formats does not come from package mime, whose table differs between hosts. If an extension has several formats, the first that
// fits the content counts.
var formats = []format{
	// Pictures
	{extensions: ".jpg .jpeg .jpe .jfif", typ: "image/jpeg", aliases: "image/pjpeg"},
	{extensions: ".png", typ: "image/png", aliases: "image/x-png"},
	{extensions: ".apng", typ: "image/apng", seenAs: []string{"image/png"}},
	{extensions: ".gif", typ: "image/gif"},
	{extensions: ".webp", typ: "image/webp"},
	{extensions: ".avif", typ: "image/avif", seenAs: []string{"image/heif", "image/heif-sequence"}},
	{extensions: ".heic", typ: "image/heic", seenAs: asHEIF},
	{extensions: ".heif .hif", typ: "image/heif", seenAs: asHEIF},
	{extensions: ".jxl", typ: "image/jxl"},
	{extensions: ".jp2", typ: "image/jp2"},
	{extensions: ".bmp .dib", typ: "image/bmp"},
	{extensions: ".tiff .tif", typ: "image/tiff", begins: at(0, "II+\x00", "MM\x00+")},
	{extensions: ".ico", typ: "image/x-icon", aliases: "image/vnd.microsoft.icon", seenAs: []string{"image/png"}},
	{extensions: ".icns", typ: "image/x-icns"},
	{extensions: ".psd", typ: "image/vnd.adobe.photoshop"},
	{extensions: ".xcf", typ: "image/x-xcf"},
	{extensions: ".emf", typ: "image/emf", begins: at(40, " EMF")},
	{extensions: ".wmf", typ: "image/wmf", begins: at(0, "\xd7\xcd\xc6\x9a", "\x01\x00\x09\x00")},
	{extensions: ".djvu", typ: "image/vnd.djvu"},
	{extensions: ".svg", typ: svg},
	{extensions: ".dng", typ: "image/x-adobe-dng", seenAs: asTIFF},
	{extensions: ".arw", typ: "image/x-sony-arw", seenAs: asTIFF},
	{extensions: ".nef", typ: "image/x-nikon-nef", seenAs: asTIFF},
	{extensions: ".cr2", typ: "image/x-canon-cr2", seenAs: asTIFF},
	{extensions: ".cr3", typ: "image/x-canon-cr3", begins: at(4, "ftypcrx ")},
	{extensions: ".orf", typ: "image/x-olympus-orf", begins: at(0, "IIRO", "IIRS", "MMOR")},
	{extensions: ".raf", typ: "image/x-fuji-raf", begins: at(0, "FUJIFILM")},
	{extensions: ".rw2", typ: "image/x-panasonic-rw2", begins: at(0, "IIU\x00")},

	// Sound
	{extensions: ".mp3", typ: "audio/mpeg", begins: at(0, "ID3")},
	{extensions: ".m4a .m4b", typ: "audio/x-m4a", aliases: "audio/m4a audio/mp4", seenAs: asMovie},
	{extensions: ".aac", typ: "audio/aac", aliases: "audio/x-aac", seenAs: append([]string{mp4, "audio/x-m4a"}, asMP3...)},
	{extensions: ".wav", typ: "audio/wav", begins: at(8, "WAVE")},
	{extensions: ".flac", typ: "audio/flac", aliases: "audio/x-flac", seenAs: asMP3},
	{extensions: ".ogg .oga .opus", typ: "audio/ogg", aliases: "audio/opus", seenAs: []string{"application/ogg"}},
	{extensions: ".weba", typ: "audio/webm", seenAs: asEBML},
	{extensions: ".mka", typ: "audio/matroska", aliases: "audio/x-matroska", seenAs: asEBML},
	{extensions: ".aiff .aif .aifc", typ: "audio/aiff", begins: at(8, "AIFC")},
	{extensions: ".caf", typ: "audio/x-caf", begins: at(0, "caff")},
	{extensions: ".wma", typ: "audio/x-ms-wma", seenAs: asASF},
	{extensions: ".amr", typ: "audio/amr"},
	{extensions: ".mid .midi", typ: "audio/midi"},

	// Video
	{extensions: ".mp4", typ: mp4, seenAs: asMovie},
	{extensions: ".m4v", typ: "video/x-m4v", seenAs: asMovie},
	{extensions: ".mov .qt", typ: "video/quicktime", seenAs: asMovie},
	{extensions: ".3gp", typ: "video/3gpp", seenAs: asMovie},
	{extensions: ".3g2", typ: "video/3gpp2", seenAs: asMovie},
	{extensions: ".webm", typ: "video/webm", seenAs: asEBML},
	{extensions: ".mkv", typ: "video/matroska", seenAs: asEBML},
	{extensions: ".ogv", typ: "video/ogg", seenAs: asOgg},
	{extensions: ".avi", typ: "video/x-msvideo"},
	{extensions: ".wmv", typ: "video/x-ms-wmv", seenAs: asASF},
	{extensions: ".flv", typ: "video/x-flv"},
	{extensions: ".mpg .mpeg", typ: "video/mpeg"},
	{extensions: ".mts .m2ts .ts", typ: "video/mp2t", begins: isTransportStream},

	// Text
	{extensions: ".txt .text .log .ini .cfg .conf .properties .rst .adoc", typ: plain, seenAs: asText},
	{extensions: ".md .markdown", typ: "text/markdown", aliases: "text/x-markdown", seenAs: asText},
	{extensions: ".csv", typ: "text/csv", aliases: "application/csv text/x-csv text/comma-separated-values", seenAs: asText},
	{extensions: ".tsv .tab", typ: "text/tab-separated-values", aliases: "text/tsv", seenAs: asText},
	{extensions: ".json", typ: "application/json", aliases: "text/json", seenAs: asText},
	{extensions: ".jsonl .ndjson", typ: "application/x-ndjson", aliases: "application/jsonl", seenAs: asText},
	{extensions: ".ipynb", typ: "application/x-ipynb+json", seenAs: asText},
	{extensions: ".yaml .yml", typ: "application/yaml", aliases: "application/x-yaml text/yaml text/x-yaml", seenAs: asText},
	{extensions: ".toml", typ: "application/toml", seenAs: asText},
	{extensions: ".xml .xsd .xsl .xslt", typ: xml, aliases: "application/xml", seenAs: asText},
	{extensions: ".rss", typ: "application/rss+xml", seenAs: asText},
	{extensions: ".atom", typ: "application/atom+xml", seenAs: asText},
	{extensions: ".xlf .xliff", typ: "application/x-xliff+xml", aliases: "application/xliff+xml", seenAs: asText},
	{extensions: ".po .pot", typ: "text/x-gettext-translation", seenAs: asText},
	{extensions: ".ics .ical", typ: "text/calendar", seenAs: asText},
	{extensions: ".vcf .vcard", typ: "text/vcard", aliases: "text/x-vcard", seenAs: asText},
	{extensions: ".eml", typ: "message/rfc822", seenAs: asText},
	{extensions: ".mbox", typ: "application/mbox", seenAs: asText},
	{extensions: ".srt", typ: "application/x-subrip", seenAs: asText},
	{extensions: ".vtt", typ: "text/vtt", seenAs: asText},
	{extensions: ".m3u .m3u8", typ: "application/vnd.apple.mpegurl", aliases: "audio/x-mpegurl", seenAs: asText},
	{extensions: ".tex", typ: "text/x-tex", aliases: "application/x-tex", seenAs: asText},
	{extensions: ".bib", typ: "text/x-bibtex", aliases: "application/x-bibtex", seenAs: asText},
	{extensions: ".ofx .qfx", typ: "application/x-ofx", seenAs: asText},
	{extensions: ".qif", typ: "application/x-qif", seenAs: asText},
	{extensions: ".ged", typ: "text/vnd.familysearch.gedcom", seenAs: asText},
	{extensions: ".pem .crt .cer .csr .key", typ: "application/x-pem-file", seenAs: asText},

	// Source code
	{extensions: ".html .htm", typ: html, seenAs: []string{plain, xhtml}},
	{extensions: ".xhtml", typ: xhtml, seenAs: []string{html}},
	{extensions: ".js .mjs .cjs", typ: script, seenAs: asText},
	{extensions: ".css", typ: styles, seenAs: asText},
	{extensions: ".ts .tsx", typ: "text/x-typescript", seenAs: []string{plain, script}},
	{extensions: ".sql", typ: "application/sql", aliases: "text/x-sql", seenAs: asText},
	{extensions: ".diff .patch", typ: "text/x-diff", aliases: "text/x-patch", seenAs: asText},
	{extensions: ".py", typ: "text/x-python", seenAs: asText},
	{extensions: ".rb", typ: "text/x-ruby", seenAs: asText},
	{extensions: ".php .phtml", typ: php, seenAs: asTemplate},
	{extensions: ".vue .svelte .astro .jsp .asp .aspx .cshtml .razor .erb .ejs", typ: plain, seenAs: asTemplate},
	{extensions: ".tpl .tmpl .gohtml .hbs .mustache .twig .liquid .njk .jinja .j2", typ: plain, seenAs: asTemplate},
	{extensions: ".sh", typ: "text/x-shellscript", seenAs: asText},
	{extensions: ".c .h .cpp .hpp .cs .go .java .kt .r .rs .swift", typ: plain, seenAs: asText},

	// Documents
	{extensions: ".pdf", typ: pdf},
	{extensions: ".rtf", typ: "text/rtf", aliases: "application/rtf"},
	{extensions: ".docx", typ: docx, seenAs: asWord},
	{extensions: ".dotx", typ: office + "wordprocessingml.template", seenAs: asWord},
	{extensions: ".docm", typ: "application/vnd.ms-word.document.macroenabled.12", seenAs: asWord},
	{extensions: ".dotm", typ: "application/vnd.ms-word.template.macroenabled.12", seenAs: asWord},
	{extensions: ".xlsx", typ: xlsx, seenAs: asExcel},
	{extensions: ".xltx", typ: office + "spreadsheetml.template", seenAs: asExcel},
	{extensions: ".xlsm", typ: "application/vnd.ms-excel.sheet.macroenabled.12", seenAs: asExcel},
	{extensions: ".xltm", typ: "application/vnd.ms-excel.template.macroenabled.12", seenAs: asExcel},
	{extensions: ".xlsb", typ: "application/vnd.ms-excel.sheet.binary.macroenabled.12", seenAs: asExcel},
	{extensions: ".pptx", typ: pptx, seenAs: asPowerPoint},
	{extensions: ".ppsx", typ: office + "presentationml.slideshow", seenAs: asPowerPoint},
	{extensions: ".potx", typ: office + "presentationml.template", seenAs: asPowerPoint},
	{extensions: ".pptm", typ: "application/vnd.ms-powerpoint.presentation.macroenabled.12", seenAs: asPowerPoint},
	{extensions: ".vsdx", typ: "application/vnd.ms-visio.drawing.main+xml", seenAs: asZip},
	{extensions: ".doc .dot", typ: "application/msword", seenAs: asOldWord},
	{extensions: ".xls .xlt", typ: "application/vnd.ms-excel", seenAs: asOldExcel},
	{extensions: ".ppt .pps .pot", typ: "application/vnd.ms-powerpoint", seenAs: asOldOffice},
	{extensions: ".msg", typ: "application/vnd.ms-outlook", seenAs: asOldOffice},
	{extensions: ".pub", typ: "application/vnd.ms-publisher", seenAs: asOldOffice},
	{extensions: ".one", typ: "application/onenote"},
	{extensions: ".xps .oxps", typ: "application/oxps", aliases: "application/vnd.ms-xpsdocument", seenAs: asZip},
	{extensions: ".odt", typ: oasis + "text", seenAs: asZip},
	{extensions: ".ods", typ: oasis + "spreadsheet", seenAs: asZip},
	{extensions: ".odp", typ: oasis + "presentation", seenAs: asZip},
	{extensions: ".odg", typ: oasis + "graphics", seenAs: asZip},
	{extensions: ".ott", typ: oasis + "text-template", seenAs: asZip},
	{extensions: ".ots", typ: oasis + "spreadsheet-template", seenAs: asZip},
	{extensions: ".otp", typ: oasis + "presentation-template", seenAs: asZip},
	{extensions: ".fodt", typ: oasis + "text-flat-xml", seenAs: asText},
	{extensions: ".fods", typ: oasis + "spreadsheet-flat-xml", seenAs: asText},
	{extensions: ".pages", typ: "application/vnd.apple.pages", seenAs: asZip},
	{extensions: ".numbers", typ: "application/vnd.apple.numbers", seenAs: asZip},
	{extensions: ".key", typ: "application/vnd.apple.keynote", seenAs: asZip},
	{extensions: ".epub", typ: "application/epub+zip", seenAs: asZip},
	{extensions: ".mobi", typ: "application/x-mobipocket-ebook"},
	{extensions: ".ps .eps", typ: "application/postscript", begins: at(0, "%!", "\xc5\xd0\xd3\xc6")},
	{extensions: ".ai", typ: "application/illustrator", seenAs: []string{pdf, "application/postscript"}},

	// Text with the extension of a document
	{extensions: ".gv .dot", typ: "text/vnd.graphviz", seenAs: asText},
	{extensions: ".pub", typ: "text/x-ssh-public-key", seenAs: asText},

	// Maps and models
	{extensions: ".gpx", typ: "application/gpx+xml", seenAs: asText},
	{extensions: ".tcx", typ: "application/vnd.garmin.tcx+xml", seenAs: asText},
	{extensions: ".fit", typ: "application/vnd.ant.fit", begins: at(8, ".FIT")},
	{extensions: ".kml", typ: "application/vnd.google-earth.kml+xml", seenAs: asText},
	{extensions: ".kmz", typ: "application/vnd.google-earth.kmz", seenAs: asZip},
	{extensions: ".geojson", typ: "application/geo+json", seenAs: asText},
	{extensions: ".dwg", typ: "image/vnd.dwg"},
	{extensions: ".dxf", typ: "image/vnd.dxf", begins: isDXF},
	{extensions: ".stl", typ: "model/stl", seenAs: []string{plain, Unknown}},
	{extensions: ".obj", typ: "model/obj", seenAs: asText},
	{extensions: ".step .stp", typ: "model/step", seenAs: asText},
	{extensions: ".gltf", typ: "model/gltf+json", seenAs: asText},
	{extensions: ".glb", typ: "model/gltf-binary"},
	{extensions: ".3mf", typ: "model/3mf", seenAs: asZip},

	// Archives and data
	{extensions: ".zip", typ: zip},
	{extensions: ".gz .tgz .tar.gz", typ: "application/gzip"},
	{extensions: ".bz2 .tar.bz2", typ: "application/x-bzip2"},
	{extensions: ".xz .tar.xz", typ: "application/x-xz"},
	{extensions: ".zst", typ: "application/zstd"},
	{extensions: ".tar", typ: tarball, begins: isTar},
	{extensions: ".7z", typ: "application/x-7z-compressed"},
	{extensions: ".rar", typ: "application/vnd.rar"},
	{extensions: ".sqlite .sqlite3 .db", typ: "application/vnd.sqlite3"},
	{extensions: ".mdb .accdb", typ: "application/x-msaccess"},
	{extensions: ".parquet", typ: "application/vnd.apache.parquet"},
	{extensions: ".dcm", typ: "application/dicom"},
	{extensions: ".der .crt .cer", typ: "application/pkix-cert", aliases: "application/x-x509-ca-cert", seenAs: asUnknown},
	{extensions: ".p12 .pfx", typ: "application/pkcs12", aliases: "application/x-pkcs12", seenAs: asUnknown},

	// Fonts
	{extensions: ".ttf", typ: "font/ttf", seenAs: []string{"font/otf"}, begins: at(0, "\x00\x01\x00\x00", "true")},
	{extensions: ".otf", typ: "font/otf", seenAs: []string{"font/ttf"}},
	{extensions: ".ttc", typ: "font/collection"},
	{extensions: ".woff", typ: "font/woff", aliases: "application/font-woff"},
	{extensions: ".woff2", typ: "font/woff2"},

	// Programs
	{extensions: ".exe .dll", typ: exe, aliases: "application/x-msdownload"},
	{extensions: ".msi", typ: "application/x-ms-installer", seenAs: []string{ole}},
	{extensions: ".jar .war .ear", typ: "application/java-archive", seenAs: asZip},
	{extensions: ".apk", typ: "application/vnd.android.package-archive", seenAs: []string{zip, "application/java-archive"}},
	{extensions: ".deb", typ: "application/vnd.debian.binary-package"},
	{extensions: ".rpm", typ: "application/x-rpm"},
	{extensions: ".wasm", typ: "application/wasm"},
}

var byExtension, byType = indexFormats()

// indexFormats returns the formats of each extension, and the first format of each type and alias.
func indexFormats() (map[string][]format, map[string]format) {
	extensions := map[string][]format{}
	types := map[string]format{}
	for _, f := range formats {
		for extension := range strings.FieldsSeq(f.extensions) {
			extensions[extension] = append(extensions[extension], f)
		}
		for _, name := range f.names(f.typ) {
			if _, ok := types[name]; !ok {
				types[name] = f
			}
		}
	}
	return extensions, types
}

// at returns a function that reports whether a head has one of some signatures at an offset.
func at(offset int, signatures ...string) func([]byte) bool {
	return func(head []byte) bool {
		rest := string(head[min(offset, len(head)):])
		return slices.ContainsFunc(signatures, func(signature string) bool { return strings.HasPrefix(rest, signature) })
	}
}

func isTar(head []byte) bool { return at(257, "ustar")(head) }

// isTransportStream reports whether head has packets of MPEG-TS, which begin with "G". Camcorders put four bytes before each.
func isTransportStream(head []byte) bool {
	has := func(offset int) bool { return at(offset, "G")(head) }
	return !isCleanText(head) && (has(0) && has(188) || has(4) && has(196))
}

// isDXF reports whether head begins with a section or a comment of a drawing.
func isDXF(head []byte) bool {
	words := bytes.Fields(head)
	return len(words) > 1 && (string(words[0]) == "999" || string(words[0]) == "0" && string(words[1]) == "SECTION")
}
