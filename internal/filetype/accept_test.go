package filetype

import (
	"slices"
	"strings"
	"testing"
)

func parse(t *testing.T, tag string) Accept {
	t.Helper()
	a, err := ParseAccept(tag)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func TestS42_BrowserOffersTheFilesThatAFieldAccepts(t *testing.T) {
	for tag, want := range map[string]string{
		"":                             "",
		"image/*, .PDF":                "image/*,.pdf",
		"image/png,image/jpeg":         "image/png,image/jpeg",
		"text/markdown,.md":            "text/markdown,.md,.markdown",
		"text/csv;charset=utf-8":       "text/csv,.csv",
		"text/yaml":                    "text/yaml,.yaml,.yml",
		"application/x-zip-compressed": "application/x-zip-compressed,.zip",
		".tar.gz":                      ".tar.gz,.gz",
		"image/*,text/*":               "",
		"application/octet-stream":     "",
		"*/*":                          "",
	} {
		if got := parse(t, tag).Attribute(); got != want {
			t.Errorf("accept:%q gives the attribute %q, want %q", tag, got, want)
		}
	}
}

func TestS42_EachFormatCanBeNamedInATag(t *testing.T) {
	for _, f := range formats {
		extensions := strings.Fields(f.extensions)
		for _, entry := range append(f.names(f.typ), extensions...) {
			if a := parse(t, entry); !slices.Contains(a.types, f.typ) || strings.Contains(a.Names(), "/") {
				t.Errorf("accept:%q stands for %q, which visitors see as %q", entry, a.types, a.Names())
			}
		}
	}
}
