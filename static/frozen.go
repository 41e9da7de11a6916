package static

import (
	"maps"
	"sync"
)

// frozenReleases are the releases whose client consists of several modules, newest first. Their pages stay open during a
// deploy, and request those modules by name when they need them. The folder frozen/COMMIT has the files that the release
// served, without source maps.
var frozenReleases = []struct{ commit, digest string }{
	{"8a89a38", "06f728d0d0fe1d0e"},
	{"88dba65", "fbc3fa671ae8c136"},
}

// frozenClients returns the clients of frozenReleases, in that order.
//
// The files in frozen/corrected replace those of each release. Its fresh.js is the built file of commit 39d69d7, which works
// with both entries. It reloads a page if a deploy has changed both the key and the names of its components (U6). The server
// cannot read the token of such a page, and the releases' own fresh.js would leave the page without updates.
var frozenClients = sync.OnceValue(func() []client {
	var clients []client
	for _, release := range frozenReleases {
		files := loadFiles("frozen/" + release.commit)
		maps.Copy(files, loadFiles("frozen/corrected"))
		clients = append(clients, client{release.digest, files})
	}
	return clients
})
