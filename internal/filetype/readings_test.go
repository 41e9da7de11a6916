package filetype

import (
	"archive/tar"
	archive "archive/zip"
	"bytes"
	"encoding/binary"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"path"
	"strings"
	"testing"
	"unicode/utf16"
)

const (
	declaration = `<?xml version="1.0" encoding="UTF-8"?>` + "\n"
	comment     = "<!-- Made with an editor -->\n"
	drawing     = `<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>`
	webPage     = "<!DOCTYPE html>\n<title>A page</title><script>alert(1)</script>"
	program     = "MZ\x90\x00\x03\x00\x00\x00"
	compound    = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\x00\x00\x00\x00"
	noise       = "\x07\x00\x93\x01\xfe\x00\x10\x02"
)

// sample is a file with the type that it must get.
type sample struct{ name, content, want string }

// choose returns the type with which a field stores a file, or "" if it refuses the file.
func choose(t *testing.T, accept, name, content string) string {
	t.Helper()
	field, err := ParseAccept(accept)
	if err != nil {
		t.Fatal(err)
	}
	typ, accepted := field.Detect([]byte(content[:min(len(content), Head)]), name)
	if !accepted {
		return ""
	}
	return typ
}

// checkAccepted offers a file to the fields for its extension, its type and its family, and to one for any file.
func checkAccepted(t *testing.T, s sample) {
	t.Helper()
	tags := []string{"", path.Ext(s.name), s.want}
	if !isPage(s.want) {
		tags = append(tags, path.Dir(s.want)+"/*")
	}
	for _, tag := range tags {
		for _, name := range []string{s.name, strings.ToUpper(s.name)} {
			if got := choose(t, tag, name, s.content); got != s.want {
				t.Errorf("accept:%q, %s with %.40q: got %q, want %s", tag, name, s.content, got, s.want)
			}
		}
	}
}

// savedAs returns a text in the encodings in which editors save it.
func savedAs(text string) []string {
	withCRLF := strings.ReplaceAll(text, "\n", "\r\n")
	saved := []string{text, withCRLF, "\uFEFF" + withCRLF, strings.ReplaceAll(text, "ü", "\xfc")}
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		in16, _ := binary.Append(nil, order, utf16.Encode([]rune("\uFEFF"+withCRLF)))
		saved = append(saved, string(in16))
	}
	return saved
}

func TestS42_TextIsAcceptedInEachEncoding(t *testing.T) {
	for _, s := range []sample{
		{"a.json", `{"name": "Müller"}`, "application/json"},
		{"a.json", "// settings\n{\"a\": 1,}\n", "application/json"},
		{"a.json", "42", "application/json"},
		{"a.jsonl", "{\"a\": 1}\n", "application/x-ndjson"},
		{"a.geojson", `{"features": [], "type": "FeatureCollection"}`, "application/geo+json"},
		{"a.vcf", "BEGIN:VCARD\nFN:Müller\nEND:VCARD\n", "text/vcard"},
		{"a.ics", "BEGIN:VCALENDAR\nVERSION:2.0\n", "text/calendar"},
		{"a.svg", drawing, svg},
		{"a.svg", comment + drawing, svg},
		{"a.svg", "<!--" + strings.Repeat("A licence. ", 500) + "-->" + drawing, svg},
		{"a.svg", `<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd" [<!ENTITY a "b">]>` + drawing, svg},
		{"a.svg", `<svg viewBox="0 0 1 1"/>`, svg},
		{"a.html", webPage, html},
		{"a.htm", `<meta charset="utf-8"><h2>Müller</h2>`, html},
		{"a.html", declaration + `<html xmlns="http://www.w3.org/1999/xhtml">`, html},
		{"a.xhtml", webPage, xhtml},
		{"a.xml", comment + "<order/>", xml},
		{"a.xml", "<table><row/></table>", xml},
		{"a.xml", declaration + "<report>" + drawing + "</report>", xml},
		{"a.xml", declaration + "<mail><![CDATA[" + webPage + "]]></mail>", xml},
		{"a.xml", declaration + "<html><p/></html>", xml},
		{"a.gpx", declaration + `<gpx xmlns="http://www.topografix.com/GPX/1/0">`, "application/gpx+xml"},
		{"a.kml", comment + "<kml/>", "application/vnd.google-earth.kml+xml"},
		{"a.md", "# Müller\n", "text/markdown"},
		{"a.md", "A PDF begins with `%PDF-`.\n", "text/markdown"},
		{"a.md", comment + "# Title\n", plain},
		{"a.md", "<script setup>\nimport A from './A.vue'\n</script>\n\n# Title\n", plain},
		{"a.csv", "<script>,b\n1,2\n", plain},
		{"a.xml", "<body><p>A letter</p></body>", xml},
		{"a.vue", "<script setup>\nlet a\n</script>\n<template></template>", plain},
		{"a.svelte", drawing, plain},
		{"a.php", "<!DOCTYPE html>\n<html><?php echo 1; ?>", plain},
		{"a.erb", declaration + webPage, plain},
		{"a.phtml", "<?php echo 1;", "text/x-php"},
		{"a.bash", "#!/bin/bash\necho hi\n", "text/x-shellscript"},
		{"a.zsh", "#!/bin/zsh\necho hi\n", "text/x-shellscript"},
		{"a.pm", "#!/usr/bin/perl\nuse strict;\n", "text/x-perl"},
		{"a.cgi", "#!/usr/bin/env python\nprint(1)\n", "text/x-python"},
		{"a.xls", declaration + `<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet">`, "application/vnd.ms-excel"},
		{"a.xls", "Date\tAmount\n2026-01-01\t5\n", "application/vnd.ms-excel"},
		{"a.xls", "<table><tr><td>5</td></tr></table>", plain},
		{"a.doc", declaration + "<w:wordDocument/>", "application/msword"},
		{"a.md", `<p align="center"><img src="logo.png"></p>`, plain},
		{"a.csv", "name\tcity\nMüller\tBonn\n", "text/csv"},
		{"a.csv", "name;price\nMüller;1,5\n", "text/csv"},
		{"a.csv", "sep=;\nTitle\n\na;b\n", "text/csv"},
		{"a.csv", "MZ,Mozambique\nNA,Namibia\n", "text/csv"},
		{"a.csv", "ID3,name\n1,a\n", "text/csv"},
		{"a.csv", "GIF89a,format\n", "text/csv"},
		{"a.csv", "P1\n1 2\n3 4\n", "text/csv"},
		{"a.csv", "[1]\n", "text/csv"},
		{"a.csv", "a,\"line\vbreak\"\n\x1a", "text/csv"},
		{"a.csv", "<b>bold</b>,plain\n", plain},
		{"a.csv", "name,remark\nAnn,from a database\x00\n", "text/csv"},
		{"a.tsv", "one column\n", "text/tab-separated-values"},
		{"a.txt", "a,b\n1,2\n3,4\n", plain},
		{"a.txt", "From: Ann\nTo: Bob\n", plain},
		{"a.log", "\x1b[32mok\x1b[0m 10%\b\b\b20%\a\n", plain},
		{"a.yaml", "---\nname: Müller\n", "application/yaml"},
		{"a.yml", "{\"a\": 1}\n", "application/yaml"},
		{"a.toml", "[server]\n", "application/toml"},
		{"a.sql", "-- a dump\n", "application/sql"},
		{"a.eml", "X-Mozilla-Status: 0001\nMIME-Version: 1.0\n\n" + webPage, "message/rfc822"},
		{"a.srt", "0\n00:00:01,000 --> 00:00:02,000\nHello\n", "application/x-subrip"},
		{"a.m3u", "song.mp3\n", "application/vnd.apple.mpegurl"},
		{"id_ed25519.pub", "ssh-ed25519 AAAA ann@laptop\n", "text/x-ssh-public-key"},
		{"a.dot", "digraph { a -> b }\n", "text/vnd.graphviz"},
		{"a.py", "print(1)\n", "text/x-python"},
		{"a.ts", "let a: number\n", "text/x-typescript"},
		{"a.csv", "", "text/csv"},
		{"a.json", "", "application/json"},
	} {
		for _, content := range savedAs(s.content) {
			checkAccepted(t, sample{s.name, content, s.want})
			if got := choose(t, "text/*", s.name, content); (got == "") != isPage(s.want) {
				t.Errorf("text/* gives %q for %s with %.40q", got, s.name, content)
			}
		}
	}
}

func TestS42_PageInAnEncodingThatIsNotReadGetsNoTypeThatRuns(t *testing.T) {
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		unmarked, _ := binary.Append(nil, order, utf16.Encode([]rune(declaration+drawing)))
		in32, _ := binary.Append(nil, order, []rune("\uFEFF"+declaration+drawing))
		for _, content := range []string{string(unmarked), string(in32)} {
			for _, name := range []string{"a.xml", "a.svg", "a.html", "a.gpx", "a.csv"} {
				if got := choose(t, "", name, content); got != plain && got != Unknown {
					t.Errorf("%s with %.40q is stored as %q", name, content, got)
				}
			}
		}
	}
}

func TestS42_HeadCanEndWithinACharacter(t *testing.T) {
	for _, s := range []sample{{"a.json", `["`, "application/json"}, {"a.csv", "a;", "text/csv"}, {"a.svg", "<svg><text>", svg}} {
		for shift := range 4 {
			for _, content := range savedAs(s.content + strings.Repeat("x", shift) + strings.Repeat("😀", Head)) {
				checkAccepted(t, sample{s.name, content, s.want})
			}
		}
	}
}

// zipOf returns an archive whose entries are each longer than the head.
func zipOf(t *testing.T, names ...string) string {
	t.Helper()
	var file strings.Builder
	w := archive.NewWriter(&file)
	for _, name := range names {
		entry, err := w.CreateHeader(&archive.FileHeader{Name: name, Method: archive.Store})
		if err == nil {
			_, err = entry.Write(make([]byte, Head))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func tarOf(t *testing.T, name, content string) string {
	t.Helper()
	var file strings.Builder
	w := tar.NewWriter(&file)
	err := w.WriteHeader(&tar.Header{Name: name, Size: int64(len(content))})
	if err == nil {
		_, err = io.WriteString(w, content)
	}
	if err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func pictures(t *testing.T) (inPNG, inJPEG string) {
	t.Helper()
	var first, second bytes.Buffer
	dot := image.NewGray(image.Rect(0, 0, 1, 1))
	if err := png.Encode(&first, dot); err != nil {
		t.Fatal(err)
	}
	if err := jpeg.Encode(&second, dot, nil); err != nil {
		t.Fatal(err)
	}
	return first.String(), second.String()
}

// branded returns the beginning of a file in the container of MP4.
func branded(brand string) string {
	return "\x00\x00\x00\x18ftyp" + brand + "\x00\x00\x00\x00" + brand + "isom"
}

func TestS42_NameDecidesWithinAContainer(t *testing.T) {
	_, photo := pictures(t)
	const id3 = "ID3\x04\x00\x00\x00\x00\x10\x00"
	for _, s := range []sample{
		{"a.docx", zipOf(t, "docProps/thumbnail.jpeg", "word/document.xml"), docx},
		{"a.docx", compound, docx}, // with a password
		{"a.xlsx", zipOf(t, "xl/workbook.xml"), xlsx},
		{"a.xlsm", zipOf(t, "xl/workbook.xml"), "application/vnd.ms-excel.sheet.macroenabled.12"},
		{"a.ppsx", zipOf(t, "[Content_Types].xml", "ppt/presentation.xml"), office + "presentationml.slideshow"},
		{"a.ods", zipOf(t, "content.xml", "mimetype"), oasis + "spreadsheet"},
		{"a.pages", zipOf(t, "Index/Document.iwa"), "application/vnd.apple.pages"},
		{"a.zip", zipOf(t, "word/list.txt"), zip},
		{"a.zip", zipOf(t), zip},
		{"a.war", zipOf(t, "META-INF/MANIFEST.MF"), "application/java-archive"},
		{"a.doc", compound, "application/msword"},
		{"a.doc", `{\rtf1\ansi}`, "application/msword"},
		{"a.dot", `{\rtf1\ansi}`, "application/msword"},
		{"a.pub", compound, "application/vnd.ms-publisher"},
		{"a.xls", compound, "application/vnd.ms-excel"},
		{"a.msg", compound, "application/vnd.ms-outlook"},
		{"a.tar", tarOf(t, "a.pdf", "%PDF-1.7\n"), "application/x-tar"},
		{"a.tar", tarOf(t, "MZ.txt", "Mozambique"), "application/x-tar"},
		{"a.pdf", "\r\nA warning\r\n%PDF-1.7\n", pdf},
		{"a.jfif", photo, "image/jpeg"},
		{"a.heic", branded("mif1"), "image/heic"},
		{"a.heic", branded("msf1"), "image/heic"},
		{"a.avif", branded("mif1"), "image/avif"},
		{"a.dng", "II*\x00\x08\x00\x00\x00", "image/x-adobe-dng"},
		{"a.cr3", branded("crx "), "image/x-canon-cr3"},
		{"a.tif", "II+\x00\x08\x00\x00\x00", "image/tiff"},
		{"a.m4a", branded("mp42"), "audio/x-m4a"}, // from Android
		{"a.m4a", branded("3gp4"), "audio/x-m4a"},
		{"a.mp4", branded("MSNV"), mp4}, // from Sony's cameras
		{"a.mp4", branded("qt  "), mp4},
		{"a.mov", branded("mp42"), "video/quicktime"},
		{"a.flac", id3, "audio/flac"},
		{"a.aac", id3, "audio/aac"},
		{"a.wav", "RF64\xff\xff\xff\xffWAVEds64\x1c\x00", "audio/wav"},
		{"a.wma", "\x30\x26\xb2\x75\x8e\x66\xcf\x11\xa6\xd9\x00\xaa\x00\x62\xce\x6c", "audio/x-ms-wma"},
		{"a.ts", strings.Repeat("G\x40\x00\x10"+strings.Repeat("\xff", 184), 2), "video/mp2t"},
		{"a.stl", noise, "model/stl"},
	} {
		checkAccepted(t, s)
	}
}

func TestS42_PagesMustBeNamedInTheTag(t *testing.T) {
	const others = "image/*,text/*,application/*,text/plain,application/octet-stream,.xml,.md,.csv,.json,.png,.gpx,.eml,.php,.vue,.xls,.bash"
	for page, want := range map[string]string{
		webPage:                            html,
		comment + "\n<HTML lang=de>":       html,
		declaration + webPage:              xhtml,
		drawing:                            svg,
		comment + drawing:                  svg,
		declaration + comment + "<svg/>":   svg,
		"<!DOCTYPE svg [ ]>\n\n" + drawing: svg,
		`<s:svg xmlns:s="http://www.w3.org/2000/svg"/>`: svg,
	} {
		for _, content := range savedAs(page) {
			for _, name := range []string{"a", "a.txt", "a.md", "a.csv", "a.json", "a.xml", "a.gpx", "a.png", "a.xls", "a.bash"} {
				if got := choose(t, others, name, content); got != "" {
					t.Errorf("%s with %.40q is accepted as %s", name, content, got)
				}
				if got := choose(t, want, name, content); got != want {
					t.Errorf("%s with %.40q: got %q, want %s", name, content, got, want)
				}
			}
		}
	}
}

func TestS42_TagChoosesAmongTheReadings(t *testing.T) {
	picture, _ := pictures(t)
	const recording = "\x1a\x45\xdf\xa3\x9f\x42\x82\x84webm\x86\x86A_OPUS"
	for _, c := range []struct{ accept, name, content, want string }{ // want is "" for a refusal
		// A name does not make a file what its content cannot be.
		{".csv", "a.csv", program, ""},
		{".csv", "a.csv", picture, ""},
		{".csv", "a.csv", noise, ""},
		{".csv", "a.csv", "%PDF-1.7\n", ""},
		{".csv", "a.csv", "<?php echo 1;", ""},
		{".csv", "a.csv", zipOf(t, "xl/workbook.xml"), ""},
		{".stl", "a.stl", program, ""},
		{".xlsx", "a.xlsx", zipOf(t, "word/document.xml"), ""},
		{".docx", "a.docx", zipOf(t, "classes.dex"), ""},
		{".docx", "a.docx", "", ""},
		{".svg", "a.svg", "words", ""},
		{".svg", "a.svg", webPage, ""},
		{"image/*", "a.raf", noise, ""},
		{"image/*", "a.dxf", "words", ""},
		{"image/*", "a.gif", "\uFEFFGIF89a", ""},
		{"text/*", "a.html", "<p>A page</p>", ""},
		{"text/*,.php,.vue", "a.html", "<script>alert(1)</script>", ""},
		{"text/*,.php,.vue", "a.html", webPage, ""},
		{"text/*,.php,.vue", "a.svg", drawing, ""},
		{"image/*", "a.svelte", drawing, ""},
		{".xls", "a.xls", program, ""},
		{".zip", "a.zip", zipOf(t, "classes.dex"), "application/vnd.android.package-archive"},
		{"application/*", "a.csv", "MZ,Mozambique\n", "text/csv"},

		// Only a tag makes a file a script, a style sheet, or a page that its content is not.
		{"", "a.js", "alert(1)", plain},
		{"text/*", "a.css", "a {}", plain},
		{".js", "a.js", "alert(1)", script},
		{"", "README", "<p>Hello</p>", plain},
		{"", "a", "<script>alert(1)</script>", plain},
		{"text/markdown", "a.md", "<p>Hello</p>", plain},
		{"text/html", "a", "<p>Hello</p>", html},

		// The content is enough, whatever the name is.
		{".json", "a.txt", `{"a": 1}`, "application/json"},
		{".md", "a.txt", "words", plain},
		{".png", "a.jpg", picture, "image/png"},
		{"image/tiff", "a.nef", "II*\x00\x08\x00\x00\x00", "image/tiff"},
		{"", "a", "MZ is Mozambique", plain},
		{"audio/*", "a.webm", recording, "audio/webm"},
		{"audio/*", "a.webm", recording + "\x86\x85V_VP8", ""},

		// An extension that no format has takes any harmless file with that name.
		{".sav", "Survey.SAV", noise, Unknown},
		{".sketch", "a.sketch", zipOf(t, "document.json"), zip},
		{".ifc", "a.ifc", "ISO-10303-21;\n", plain},
		{".tpl", "a.tpl", "<p>Hello</p>", plain},
		{".pl", "a.pl", "#!/usr/bin/perl\nprint 1;\n", "text/x-perl"},
		{".sav", "a.txt", noise, ""},
		{".sav", "a.sav", program, ""},
		{".sav", "a.sav", "\x7fELF\x02\x01\x01" + strings.Repeat("\x00", 9) + "\x02\x00", ""},
		{".sav", "a.sav", webPage, ""},
		{".sav", "a.sav", drawing, ""},

		// Other names of a type.
		{"text/yaml", "a.yml", "a: 1", "application/yaml"},
		{"application/xml", "a.xml", "<a/>", xml},
		{"application/*", "a.xml", "<a/>", xml},
		{"audio/mp4", "a.m4a", branded("M4A "), "audio/x-m4a"},
		{"text/csv;charset=utf-8", "a.csv", "a;b", "text/csv"},
		{"application/vnd.ms-excel.sheet.macroEnabled.12", "a.xlsx", zipOf(t, "xl/workbook.xml"), ""},
		{".tar.gz", "a.tar.gz", "\x1f\x8b\x08\x00", "application/gzip"},
	} {
		if got := choose(t, c.accept, c.name, c.content); got != c.want {
			t.Errorf("accept:%q, %s with %.40q: got %q, want %q", c.accept, c.name, c.content, got, c.want)
		}
	}
}

func TestPageInUTF16WithoutAMarkIsNoTextEvenIfItHasFewZeros(t *testing.T) {
	page := `<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script/><text>` + strings.Repeat("中文字", 800) + `</text></svg>`
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		content, _ := binary.Append(nil, order, utf16.Encode([]rune(page)))
		for _, accept := range []string{".xml", "text/*"} {
			if got := choose(t, accept, "a.xml", string(content)); got != "" {
				t.Errorf("accept %q takes it in %v as %q", accept, order, got)
			}
		}
	}
}
