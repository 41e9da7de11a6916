// Package assistanttest uses examples/assistant with two users and two processes on PostgreSQL, through a slow link. It has only tests. They
// use Chromium, and with LOCKSTEP_TEST_FULL=1 also Firefox and WebKit. If LOCKSTEP_SCREENSHOT names a folder, they put pictures there.
// One more test checks in Chromium how a chat in Hebrew is laid out, and how a long chat is printed.
//
// The tests are not in the example's folder, because package webkittest is internal to the client.
package assistanttest
