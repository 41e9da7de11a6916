package static

import "sync"

// frozenReleases are the releases whose client consists of several modules, newest first. Their pages stay open during a
// deploy, and request those modules by name when they need them. The folder frozen/COMMIT has the files that the release
// served, without source maps.
var frozenReleases = []struct{ commit, digest string }{
	{"8a89a38", "06f728d0d0fe1d0e"},
	{"88dba65", "fbc3fa671ae8c136"},
}

// frozenClients returns the clients of frozenReleases, in that order.
var frozenClients = sync.OnceValue(func() []client {
	var clients []client
	for _, release := range frozenReleases {
		clients = append(clients, client{release.digest, loadFiles("frozen/" + release.commit)})
	}
	return clients
})
