package editform

import (
	"net/url"
	"path"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// A token works only at the addresses to which its form can be sent, and only with the id that the form has in a hidden input. So it does
// not work for another record.

// maxRelativeSegments limits the segments of a relative action that count.
const maxRelativeSegments = 8

// markOfAction returns the mark of the action of a form or a button. An update does not know the address of its page, so of a relative
// action only the end counts.
func markOfAction(action, id string) form.Mark {
	u, err := url.Parse(strings.TrimSpace(action))
	if err != nil { // browsers accept a % that begins no escape, and servers do not
		address, query, _ := strings.Cut(action, "?")
		u = &url.URL{Path: address, RawQuery: query}
	}
	switch {
	case u.Host != "", strings.HasPrefix(u.Path, "/"):
		return addressMark(path.Clean("/"+u.Path), u.Query().Encode(), id)
	case u.Path == "" && u.RawQuery == "":
		return addressMark("", anyQuery, id)
	}
	segments := segmentsOf(u.Path)
	return addressMark(strings.Join(segments[max(0, len(segments)-maxRelativeSegments):], "/"), u.Query().Encode(), id)
}

// anyQuery stands for the query of an empty action, which is that of the page. No encoded query equals it.
const anyQuery = "?"

func addressMark(path, query, id string) form.Mark { return form.MarkOf(path+"\x00"+query, id) }

func segmentsOf(p string) []string {
	return strings.FieldsFunc(path.Clean("/"+p), func(r rune) bool { return r == '/' })
}

// marksOfRequest returns the marks of all actions that can have led to a request. A proxy can have stripped a part of basePath.
func marksOfRequest(address *url.URL, basePath string, ids ...string) map[form.Mark]bool {
	marks, query := map[form.Mark]bool{}, address.Query().Encode()
	prefix, segments := segmentsOf(basePath), segmentsOf(address.Path)
	for _, id := range ids {
		marks[addressMark("", anyQuery, id)] = true
		for n := range len(prefix) + 1 {
			marks[addressMark(path.Join("/", path.Join(prefix[:n]...), address.Path), query, id)] = true
		}
		for n := range min(len(segments), maxRelativeSegments) + 1 {
			marks[addressMark(strings.Join(segments[len(segments)-n:], "/"), query, id)] = true
		}
	}
	return marks
}
