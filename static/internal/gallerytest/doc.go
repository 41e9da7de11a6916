// Package gallerytest uses widgets from npm in forms with a real server: Alpine, Tom Select, Trix, flatpickr, Chart.js, Bootstrap's modal
// and Shoelace. It also drags rows with Sortable.js, only in Chromium. It has only tests, and their applications are in testdata.
//
// The tests need static/node_modules, which "make client" installs. They run in Chromium, and with LOCKSTEP_TEST_FULL=1 also in Firefox
// and WebKit. If LOCKSTEP_SCREENSHOT names a folder, they put pictures there.
package gallerytest
