// Package boardtest uses examples/board in Chromium, Firefox and WebKit, through a slow link and with a server that is killed. It has only
// tests, which run with LOCKSTEP_TEST_FULL=1 or -run. If LOCKSTEP_SCREENSHOT names a folder, they put pictures there.
//
// The tests are not in the example's folder, because package webkittest is internal to the client.
package boardtest
