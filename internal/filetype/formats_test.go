package filetype

import (
	archive "archive/zip"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/gabriel-vasile/mimetype"
)

// The detector renames types from time to time, and keeps the old name only as an alias. The tables compare names.
func TestS42_DetectorHasTheNamesOfTheTables(t *testing.T) {
	names := slices.Clone(programs)
	for _, f := range formats {
		names = append(names, f.seenAs...)
		known := mimetype.Lookup(f.typ)
		isOurOwn := known == nil && (f.seenAs != nil || f.begins != nil)
		isSeenAsAnother := known != nil && slices.Contains(f.seenAs, known.String())
		if !isOurOwn && !isSeenAsAnother {
			names = append(names, f.typ)
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if known := mimetype.Lookup(name); known == nil {
			t.Errorf("the detector does not know %s", name)
		} else if known.String() != name {
			t.Errorf("the detector reports %s as %s", name, known)
		}
	}
}

func TestS42_SampleOfEachFormatIsAccepted(t *testing.T) {
	samples := slices.Concat(pictureSamples(t), recordingSamples(), textSamples(), documentSamples(t), dataSamples(t))
	for _, f := range formats {
		extensions := strings.Fields(f.extensions)
		found := false
		for _, s := range samples {
			if s.name != extensions[0] || s.want != f.typ {
				continue
			}
			found = true
			for _, extension := range extensions {
				checkNamedInTag(t, f, "a"+extension, s.content)
			}
		}
		if !found {
			t.Errorf("%s as %s has no sample", extensions[0], f.typ)
		}
	}
}

// checkNamedInTag offers a file to the fields that name its extension or its format. Another entry of the tag must not matter.
func checkNamedInTag(t *testing.T, f format, name, content string) {
	t.Helper()
	for _, entry := range append(f.names(f.typ), path.Ext(name)) {
		for _, tag := range []string{entry, ".xcf," + entry} {
			if got := choose(t, tag, name, content); got != f.typ {
				t.Errorf("accept:%q, %s with %.40q: got %q, want %s", tag, name, content, got, f.typ)
			}
		}
	}
}

// The samples have the headers of their formats. The name of a sample is the first extension of its format.

func zeros(n int) string { return strings.Repeat("\x00", n) }

func pictureSamples(t *testing.T) []sample {
	t.Helper()
	still, photo := pictures(t)
	const afterHeader = 33 // the signature and the chunk IHDR
	animated := still[:afterHeader] + "\x00\x00\x00\x08acTL\x00\x00\x00\x01" + zeros(8) + still[afterHeader:]
	tiff := "II*\x00\x08\x00\x00\x00\x01\x00\x00\x01\x03\x00\x01\x00\x00\x00\x01\x00" + zeros(6)
	return []sample{
		{".jpg", photo, "image/jpeg"},
		{".png", still, "image/png"},
		{".png", animated, "image/png"},
		{".apng", animated, "image/apng"},
		{".gif", "GIF89a\x01\x00\x01\x00\x00\x00\x00;", "image/gif"},
		{".webp", "RIFF\x1a\x00\x00\x00WEBPVP8L\x0d\x00\x00\x00/" + zeros(13), "image/webp"},
		{".avif", branded("avif"), "image/avif"},
		{".heic", branded("heic"), "image/heic"},
		{".heif", branded("mif1"), "image/heif"},
		{".jxl", "\x00\x00\x00\x0cJXL \r\n\x87\n" + branded("jxl "), "image/jxl"},
		{".jp2", "\x00\x00\x00\x0cjP  \r\n\x87\n" + branded("jp2 "), "image/jp2"},
		{".bmp", "BM\x3a\x00\x00\x00\x00\x00\x00\x00\x36\x00\x00\x00\x28\x00\x00\x00" + zeros(40), "image/bmp"},
		{".tiff", tiff, "image/tiff"},
		{".ico", "\x00\x00\x01\x00\x01\x00\x01\x01\x00\x00\x01\x00\x20\x00\x43\x00\x00\x00\x16\x00\x00\x00" + still, "image/x-icon"},
		{".icns", "icns\x00\x00\x00\x53ic07\x00\x00\x00\x4b" + still, "image/x-icns"},
		{".psd", "8BPS\x00\x01" + zeros(6) + "\x00\x03\x00\x00\x00\x01\x00\x00\x00\x01\x00\x08\x00\x03", "image/vnd.adobe.photoshop"},
		{".xcf", "gimp xcf v011\x00\x00\x00\x00\x01\x00\x00\x00\x01", "image/x-xcf"},
		{".emf", "\x01\x00\x00\x00\x6c\x00\x00\x00" + zeros(32) + " EMF\x00\x00\x01\x00", "image/emf"},
		{".wmf", "\xd7\xcd\xc6\x9a" + zeros(18) + "\x01\x00\x09\x00\x00\x03", "image/wmf"},
		{".djvu", "AT&TFORM\x00\x00\x00\x16DJVUINFO\x00\x00\x00\x0a" + zeros(10), "image/vnd.djvu"},
		{".svg", declaration + drawing, svg},
		{".dng", tiff, "image/x-adobe-dng"},
		{".arw", tiff, "image/x-sony-arw"},
		{".nef", "MM\x00*\x00\x00\x00\x08\x00\x01", "image/x-nikon-nef"},
		{".cr2", "II*\x00\x10\x00\x00\x00CR\x02\x00" + zeros(4), "image/x-canon-cr2"},
		{".cr3", branded("crx "), "image/x-canon-cr3"},
		{".orf", "IIRO\x08\x00\x00\x00\x01\x00", "image/x-olympus-orf"},
		{".raf", "FUJIFILMCCD-RAW 0201FF129502X-T4" + zeros(28), "image/x-fuji-raf"},
		{".rw2", "IIU\x00\x18\x00\x00\x00" + zeros(16), "image/x-panasonic-rw2"},
	}
}

func recordingSamples() []sample {
	const asf = "\x30\x26\xb2\x75\x8e\x66\xcf\x11\xa6\xd9\x00\xaa\x00\x62\xce\x6c\x1e\x00\x00\x00"
	ebml := func(kind, codec string) string {
		return "\x1a\x45\xdf\xa3\xa3\x42\x86\x81\x01\x42\x82" + string([]byte{0x80 | byte(len(kind))}) + kind + "\x18\x53\x80\x67\xff\x86\x86" + codec
	}
	ogg := func(packet string) string { return "OggS\x00\x02" + zeros(20) + "\x01\x1e" + packet + zeros(23) }
	frames := strings.Repeat("\xff\xfb\x90\x00"+zeros(413), 3)
	packet := "G\x40\x00\x10" + strings.Repeat("\xff", 184)
	return []sample{
		{".mp3", frames, "audio/mpeg"},
		{".mp3", "ID3\x04\x00\x00\x00\x00\x00\x10" + zeros(16) + frames, "audio/mpeg"},
		{".m4a", branded("M4A "), "audio/x-m4a"},
		{".m4a", branded("M4B "), "audio/x-m4a"},
		{".aac", "\xff\xf1\x50\x80\x01\x7f\xfc" + zeros(4), "audio/aac"},
		{".wav", "RIFF\x24\x00\x00\x00WAVEfmt \x10\x00\x00\x00\x01\x00" + zeros(14), "audio/wav"},
		{".flac", "fLaC\x00\x00\x00\x22" + zeros(34), "audio/flac"},
		{".flac", "fLaC\x80\x00\x00\x22" + zeros(34), "audio/flac"}, // without tags
		{".ogg", ogg("\x01vorbis"), "audio/ogg"},
		{".ogg", ogg("OpusHead"), "audio/ogg"},
		{".weba", ebml("webm", "A_OPUS"), "audio/webm"},
		{".mka", ebml("matroska", "A_FLAC"), "audio/matroska"},
		{".aiff", "FORM\x00\x00\x00\x2eAIFFCOMM\x00\x00\x00\x12", "audio/aiff"},
		{".aiff", "FORM\x00\x00\x00\x2eAIFCFVER\x00\x00\x00\x04", "audio/aiff"},
		{".caf", "caff\x00\x01\x00\x00desc" + zeros(7) + "\x20", "audio/x-caf"},
		{".wma", asf, "audio/x-ms-wma"},
		{".amr", "#!AMR\n\x3c" + zeros(31), "audio/amr"},
		{".mid", "MThd\x00\x00\x00\x06\x00\x00\x00\x01\x00\x60", "audio/midi"},

		{".mp4", branded("isom"), mp4},
		{".m4v", branded("M4V "), "video/x-m4v"},
		{".mov", branded("qt  "), "video/quicktime"},
		{".3gp", branded("3gp4"), "video/3gpp"},
		{".3g2", branded("3g2a"), "video/3gpp2"},
		{".webm", ebml("webm", "V_VP9"), "video/webm"},
		{".mkv", ebml("matroska", "V_AV1"), "video/matroska"},
		{".ogv", ogg("\x80theora"), "video/ogg"},
		{".avi", "RIFF\x00\x10\x00\x00AVI LIST\xc0\x00\x00\x00hdrl", "video/x-msvideo"},
		{".wmv", asf, "video/x-ms-wmv"},
		{".flv", "FLV\x01\x05\x00\x00\x00\x09" + zeros(4), "video/x-flv"},
		{".mpg", "\x00\x00\x01\xba\x44\x00\x04\x00\x04\x01", "video/mpeg"},
		{".mts", strings.Repeat(packet, 3), "video/mp2t"},
		{".mts", strings.Repeat(zeros(4)+packet, 3), "video/mp2t"},
	}
}

func textSamples() []sample {
	const mail = "From: ann@example.com\nTo: bob@example.com\nSubject: Tea\n\nAt five?\n"
	return []sample{
		{".txt", "Tea at five.\n", plain},
		{".md", "# Tea\n\nAt *five*.\n", "text/markdown"},
		{".csv", "name,price\ntea,3\nmilk,1\n", "text/csv"},
		{".tsv", "name\tprice\ntea\t3\nmilk\t1\n", "text/tab-separated-values"},
		{".json", `{"name": "tea"}`, "application/json"},
		{".jsonl", "{\"n\": 1}\n{\"n\": 2}\n", "application/x-ndjson"},
		{".ipynb", `{"cells": [], "metadata": {}, "nbformat": 4}`, "application/x-ipynb+json"},
		{".yaml", "name: tea\n", "application/yaml"},
		{".toml", "[tea]\nprice = 3\n", "application/toml"},
		{".xml", declaration + "<order/>", xml},
		{".rss", declaration + `<rss version="2.0"><channel/></rss>`, "application/rss+xml"},
		{".atom", declaration + `<feed xmlns="http://www.w3.org/2005/Atom"></feed>`, "application/atom+xml"},
		{".xlf", declaration + `<xliff xmlns="urn:oasis:names:tc:xliff:document:1.2"></xliff>`, "application/x-xliff+xml"},
		{".po", "msgid \"tea\"\nmsgstr \"Tee\"\n", "text/x-gettext-translation"},
		{".ics", "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nEND:VCALENDAR\r\n", "text/calendar"},
		{".vcf", "BEGIN:VCARD\r\nFN:Ann\r\nEND:VCARD\r\n", "text/vcard"},
		{".eml", mail, "message/rfc822"},
		{".mbox", "From ann@example.com Thu Jan  1 17:00:00 2026\n" + mail, "application/mbox"},
		{".srt", "1\n00:00:01,000 --> 00:00:02,000\nTea?\n", "application/x-subrip"},
		{".vtt", "WEBVTT\n\n00:01.000 --> 00:02.000\nTea?\n", "text/vtt"},
		{".m3u", "#EXTM3U\n#EXTINF:60,Tea\ntea.mp3\n", "application/vnd.apple.mpegurl"},
		{".tex", "\\documentclass{article}\n", "text/x-tex"},
		{".bib", "@book{tea,\n  title = {Tea}\n}\n", "text/x-bibtex"},
		{".ofx", "OFXHEADER:100\nDATA:OFXSGML\n\n<OFX></OFX>\n", "application/x-ofx"},
		{".qif", "!Type:Bank\nD01/01/2026\nT-3.00\n^\n", "application/x-qif"},
		{".ged", "0 HEAD\n1 GEDC\n2 VERS 7.0\n0 TRLR\n", "text/vnd.familysearch.gedcom"},
		{".pem", "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n", "application/x-pem-file"},

		{".html", webPage, html},
		{".xhtml", declaration + `<html xmlns="http://www.w3.org/1999/xhtml"></html>`, xhtml},
		{".js", "export const price = 3\n", script},
		{".js", "#!/usr/bin/env node\nconsole.log(3)\n", script},
		{".css", "p { color: green }\n", styles},
		{".ts", "let price: number = 3\n", "text/x-typescript"},
		{".sql", "SELECT name FROM teas;\n", "application/sql"},
		{".diff", "--- a/menu\n+++ b/menu\n@@ -1 +1 @@\n-milk\n+tea\n", "text/x-diff"},
		{".py", "#!/usr/bin/env python3\nprint(3)\n", "text/x-python"},
		{".rb", "#!/usr/bin/env ruby\nputs 3\n", "text/x-ruby"},
		{".php", "<?php\necho 3;\n", php},
		{".vue", "<template><p>Tea</p></template>\n", plain},
		{".tpl", "<p>{{ .Name }}</p>\n", plain},
		{".sh", "#!/bin/sh\necho tea\n", "text/x-shellscript"},
		{".c", "int main(void) { return 0; }\n", plain},
		{".gv", "digraph { tea -> milk }\n", "text/vnd.graphviz"},
		{".pub", "ssh-ed25519 AAAA ann@laptop\n", "text/x-ssh-public-key"},
	}
}

// declaredAs returns an archive that begins with its own type, as OpenDocument and EPUB do.
func declaredAs(t *testing.T, typ string) string {
	t.Helper()
	var file strings.Builder
	w := archive.NewWriter(&file)
	entry, err := w.CreateHeader(&archive.FileHeader{Name: "mimetype", Method: archive.Store})
	if err == nil {
		_, err = entry.Write([]byte(typ))
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}

// compoundOf returns a file in the old container of Office whose root has a class id.
func compoundOf(class string) string {
	header := compound + zeros(12) + "\x3e\x00\x03\x00\xfe\xff\x09\x00\x06\x00"
	return header + zeros(512-len(header)) + zeros(66) + "\x05" + zeros(13) + class + zeros(416)
}

func documentSamples(t *testing.T) []sample {
	t.Helper()
	const microsoft = "\x00\x00\x00\x00\x00\xc0\x00\x00\x00\x00\x00\x00\x46" // the end of its class ids
	word, excel, slides := zipOf(t, "word/document.xml"), zipOf(t, "xl/workbook.xml"), zipOf(t, "ppt/presentation.xml")
	apple := zipOf(t, "Index/Document.iwa")
	flat := declaration + `<office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"/>`
	samples := []sample{
		{".pdf", "%PDF-1.7\n%\xe2\xe3\xcf\xd3\n", pdf},
		{".rtf", `{\rtf1\ansi Tea}`, "text/rtf"},
		{".docx", word, docx},
		{".dotx", word, office + "wordprocessingml.template"},
		{".docm", word, "application/vnd.ms-word.document.macroenabled.12"},
		{".dotm", word, "application/vnd.ms-word.template.macroenabled.12"},
		{".xlsx", excel, xlsx},
		{".xltx", excel, office + "spreadsheetml.template"},
		{".xlsm", excel, "application/vnd.ms-excel.sheet.macroenabled.12"},
		{".xltm", excel, "application/vnd.ms-excel.template.macroenabled.12"},
		{".xlsb", zipOf(t, "xl/workbook.bin"), "application/vnd.ms-excel.sheet.binary.macroenabled.12"},
		{".pptx", slides, pptx},
		{".ppsx", slides, office + "presentationml.slideshow"},
		{".potx", slides, office + "presentationml.template"},
		{".pptm", slides, "application/vnd.ms-powerpoint.presentation.macroenabled.12"},
		{".vsdx", zipOf(t, "visio/document.xml"), "application/vnd.ms-visio.drawing.main+xml"},
		{".doc", compoundOf("\x06\x09\x02" + microsoft), "application/msword"},
		{".xls", compoundOf("\x20\x08\x02" + microsoft), "application/vnd.ms-excel"},
		{".ppt", compoundOf("\x10\x8d\x81\x64\x9b\x4f\xcf\x11\x86\xea\x00\xaa\x00\xb9\x29\xe8"), "application/vnd.ms-powerpoint"},
		{".msg", compoundOf("\x0b\x0d\x02" + microsoft), "application/vnd.ms-outlook"},
		{".pub", compoundOf("\x01\x12\x02" + microsoft), "application/vnd.ms-publisher"},
		{".msi", compoundOf("\x84\x10\x0c" + microsoft), "application/x-ms-installer"},
		{".one", "\xe4\x52\x5c\x7b\x8c\xd8\xa7\x4d\xae\xb1\x53\x78\xd0\x29\x96\xd3" + zeros(16), "application/onenote"},
		{".xps", zipOf(t, "FixedDocumentSequence.fdseq"), "application/oxps"},
		{".fodt", flat, oasis + "text-flat-xml"},
		{".fods", flat, oasis + "spreadsheet-flat-xml"},
		{".pages", apple, "application/vnd.apple.pages"},
		{".numbers", apple, "application/vnd.apple.numbers"},
		{".key", apple, "application/vnd.apple.keynote"},
		{".mobi", "Tea" + zeros(57) + "BOOKMOBI" + zeros(10), "application/x-mobipocket-ebook"},
		{".ps", "%!PS-Adobe-3.0\nshowpage\n", "application/postscript"},
		{".ps", "%!\nshowpage\n", "application/postscript"},
		{".ai", "%PDF-1.6\n%\xe2\xe3\xcf\xd3\n", "application/illustrator"},
	}
	for extension, typ := range map[string]string{
		".odt": oasis + "text", ".ods": oasis + "spreadsheet", ".odp": oasis + "presentation", ".odg": oasis + "graphics",
		".ott": oasis + "text-template", ".ots": oasis + "spreadsheet-template", ".otp": oasis + "presentation-template",
		".epub": "application/epub+zip",
	} {
		samples = append(samples, sample{extension, declaredAs(t, typ), typ})
	}
	return samples
}

func dataSamples(t *testing.T) []sample {
	t.Helper()
	tables := func(first string) string { return "\x00\x09\x00\x80\x00\x03\x00\x10" + first + zeros(140) }
	return []sample{
		{".gpx", declaration + `<gpx xmlns="http://www.topografix.com/GPX/1/1"></gpx>`, "application/gpx+xml"},
		{".tcx", declaration + `<TrainingCenterDatabase xmlns="http://www.garmin.com/xmlschemas/TrainingCenterDatabase/v2">`, "application/vnd.garmin.tcx+xml"},
		{".fit", "\x0e\x20\x54\x08\x10\x00\x00\x00.FIT\x00\x00", "application/vnd.ant.fit"},
		{".kml", declaration + `<kml xmlns="http://www.opengis.net/kml/2.2"></kml>`, "application/vnd.google-earth.kml+xml"},
		{".kmz", zipOf(t, "doc.kml"), "application/vnd.google-earth.kmz"},
		{".geojson", `{"type": "Point", "coordinates": [7, 50]}`, "application/geo+json"},
		{".dwg", "AC1032" + zeros(26), "image/vnd.dwg"},
		{".dxf", "  0\r\nSECTION\r\n  2\r\nHEADER\r\n", "image/vnd.dxf"},
		{".dxf", "999\nA cup\n0\nSECTION\n", "image/vnd.dxf"},
		{".stl", "solid cup\nendsolid cup\n", "model/stl"},
		{".stl", "A cup" + zeros(75) + "\x01\x00\x00\x00" + zeros(50), "model/stl"},
		{".obj", "v 0 0 0\nv 1 0 0\nv 0 1 0\nf 1 2 3\n", "model/obj"},
		{".step", "ISO-10303-21;\nHEADER;\n", "model/step"},
		{".gltf", `{"asset": {"version": "2.0"}}`, "model/gltf+json"},
		{".glb", "glTF\x02\x00\x00\x00\x18\x00\x00\x00\x04\x00\x00\x00JSON{}  ", "model/gltf-binary"},
		{".3mf", zipOf(t, "3D/3dmodel.model"), "model/3mf"},

		{".zip", zipOf(t, "menu.txt"), zip},
		{".gz", "\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\x03\x00" + zeros(8), "application/gzip"},
		{".bz2", "BZh9\x17\x72\x45\x38\x50\x90" + zeros(4), "application/x-bzip2"},
		{".xz", "\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4\x46", "application/x-xz"},
		{".zst", "\x28\xb5\x2f\xfd\x20\x00\x01\x00\x00", "application/zstd"},
		{".tar", tarOf(t, "menu.txt", "Tea"), tarball},
		{".7z", "7z\xbc\xaf\x27\x1c\x00\x04" + zeros(24), "application/x-7z-compressed"},
		{".rar", "Rar!\x1a\x07\x00\xcf\x90\x73\x00\x00\x0d\x00", "application/vnd.rar"},
		{".rar", "Rar!\x1a\x07\x01\x00\x33\x92\xb5\xe5\x0a\x01", "application/vnd.rar"},
		{".sqlite", "SQLite format 3\x00\x10\x00\x01\x01", "application/vnd.sqlite3"},
		{".mdb", "\x00\x01\x00\x00Standard Jet DB\x00\x01\x00\x00\x00", "application/x-msaccess"},
		{".mdb", "\x00\x01\x00\x00Standard ACE DB\x00\x02\x00\x00\x00", "application/x-msaccess"},
		{".parquet", "PAR1\x15\x04\x15\x10\x15\x14\x4c\x15\x02\x00", "application/vnd.apache.parquet"},
		{".dcm", zeros(128) + "DICM\x02\x00\x00\x00UL\x04\x00", "application/dicom"},
		{".der", "\x30\x82\x01\x8a\x30\x82\x01\x2f\xa0\x03\x02\x01\x02\x02\x01\x01" + noise, "application/pkix-cert"},
		{".p12", "\x30\x82\x04\x0a\x02\x01\x03\x30\x82\x03\xc0\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x01", "application/pkcs12"},

		{".ttf", "\x00\x01\x00\x00" + tables("OS/2"), "font/ttf"},
		{".ttf", "\x00\x01\x00\x00" + tables("FFTM"), "font/ttf"}, // from FontForge
		{".otf", "OTTO" + tables("CFF "), "font/otf"},
		{".otf", "OTTO" + tables("CFF2"), "font/otf"}, // a variable font
		{".ttc", "ttcf\x00\x01\x00\x00\x00\x00\x00\x02", "font/collection"},
		{".woff", "wOFF\x00\x01\x00\x00" + zeros(36), "font/woff"},
		{".woff2", "wOF2\x00\x01\x00\x00" + zeros(40), "font/woff2"},

		{".exe", program + zeros(52) + "\x40\x00\x00\x00PE\x00\x00", exe},
		{".jar", zipOf(t, "META-INF/MANIFEST.MF"), "application/java-archive"},
		{".apk", zipOf(t, "AndroidManifest.xml"), "application/vnd.android.package-archive"},
		{".deb", "!<arch>\ndebian-binary   0           0     0     100644  4         `\n2.0\n", "application/vnd.debian.binary-package"},
		{".rpm", "\xed\xab\xee\xdb\x03\x00\x00\x00\x00\x01tea" + zeros(63), "application/x-rpm"},
		{".wasm", "\x00asm\x01\x00\x00\x00", "application/wasm"},
	}
}
