package uploads

import (
	"reflect"
	"strings"
	"testing"
)

func TestS24_TagsSetTheLimits(t *testing.T) {
	for tag, want := range map[reflect.StructTag]int64{``: 10e6, `max:"500"`: 500, `max:"1.5 kB"`: 1500, `max:"2KB"`: 2000, `max:"1GiB"`: 1 << 30} {
		if l, err := LimitsOf(tag, true); err != nil || l.Max != want || l.Count != 10 {
			t.Errorf("%s: got %+v, %v", tag, l, err)
		}
	}
	for _, tag := range []reflect.StructTag{
		`max:"0"`, `max:"-1MB"`, `max:"10M"`, `max:"MB"`, `max:"1,5MB"`, `max:"1e30"`, `count:"2"`, `count:"0"`, `count:"few"`,
		`accept:"png"`, `accept:"image/jpg"`, `accept:"*.png"`, `accept:"."`, `accept:"images/*"`,
	} {
		if _, err := LimitsOf(tag, false); err == nil || !strings.Contains(err.Error(), string(tag)) {
			t.Errorf("%s: got %v", tag, err)
		}
	}
}

func TestS24_TypeComesFromTheContent(t *testing.T) {
	const (
		png     = "\x89PNG\r\n\x1a\n"
		heic    = "\x00\x00\x00\x18ftypheic\x00\x00\x00\x00mif1heic"
		svg     = `<svg xmlns="http://www.w3.org/2000/svg"></svg>`
		page    = "<html><script></script>"
		archive = "PK\x03\x04 whose first entry is long"
	)
	for _, c := range []struct{ accept, name, content, want string }{ // want is "" for a refusal
		{"", "a.png", page, "text/html"},
		{"image/*", "a.txt", png, "image/png"},
		{"image/*", "a", heic, "image/heic"},
		{"image/*", "a.png", page, ""},
		{"image/*", "a.png", "", ""},
		{"image/*", "a.svg", svg, ""},
		{"image/*, .SVG", "a", svg, "image/svg+xml"},
		{".jpg", "a.jpg", png, ""},
		{"video/mp4", "a.mp4", heic, ""},
		{".csv", "a", "a,b\n1,2\n3,4\n", "text/csv"},
		{"text/csv", "a.CSV", "a;b\n1;2,5\n", "text/csv"},
		{"text/csv", "a.txt", "words", ""},
		{"text/csv", "a.csv", page, ""},
		{"text/plain", "a", "a,b\n1,2\n3,4\n", "text/csv"},
		{"text/plain", "a.txt", page, ""},
		{".docx", "a.docx", archive, "application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
		{".docx", "a.zip", archive, ""},
		{".docx", "a.docx", png, ""},
	} {
		l, err := LimitsOf(reflect.StructTag(`accept:"`+c.accept+`"`), false)
		if typ, ok := l.Detect([]byte(c.content), c.name); err != nil || ok != (c.want != "") || ok && typ != c.want {
			t.Errorf("%+v: got %s, %v, %v", c, typ, ok, err)
		}
	}
}

func TestS24_NameIsText(t *testing.T) {
	for name, want := range map[string]string{
		"Grüße.txt": "Grüße.txt", "../../a": "a", `C:\a\b`: "b", "a/": "file", "a\x00\r\n\u202eb\xff": "ab\uFFFD", "5%22.png": `5".png`,
		strings.Repeat("é", 500) + ".png": strings.Repeat("é", 100) + "…" + strings.Repeat("é", 23) + ".png",
	} {
		if got := CleanName(name); got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}
