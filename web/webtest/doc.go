// Package webtest tests live pages without a browser. A test calls [Serve], [Site.Visitor] and [Visitor.Get], and then [Page.Form],
// [Page.Submit], [Page.WaitText] and [Page.Equal].
//
// This test opens a page for two visitors, submits a form as one of them, and checks what the other one sees:
//
//	func TestCounter(t *testing.T) {
//		synctest.Test(t, func(t *testing.T) {
//			rt := runtimetest.Open(t, counter.Counters)
//			live, routes := counterSite(t, rt)
//			site := webtest.Serve(t, live, routes)
//
//			ada, bob := site.Visitor().Get("/counter/visits"), site.Visitor().Get("/counter/visits")
//			ada.Submit("form.count", url.Values{"by": {"2"}})
//			bob.WaitText("output", "2")
//			bob.Equal()
//		})
//	}
//
// The function counterSite returns the application's own web.Live and handler. A [Page] loads HTML through that handler and follows it over
// the protocol that browsers use. [Page.Equal] compares what the page shows with a new GET: a live page must always end like one that was
// just loaded.
//
// In a testing/synctest bubble, waiting takes no time. The methods of a Page fail the test by themselves, so a test needs no error handling.
// The test also fails if HTML does not allow a component at its place, because browsers then move it to a place without updates.
//
// # Forms
//
// [Page.Form] returns a form that a test uses as a visitor does, with [Form.Fill], [Form.Attach] and [Form.Press]. [Form.Errors],
// [Form.Alert] and [Page.Flash] return what the visitor then reads. With [Visitor.Load] in place of [Visitor.Get], the same test runs
// without JavaScript. [Page.Submit] sends given values in one call.
//
// Entries stay with their record, as in a browser. They return after a submit has led to a sign-in, and after the page has loaded a new
// build. If their form is gone or is for another record, the texts are quoted in a <lockstep-quotes> element until the next load: see
// [Page.Flash]. If the page still shows a form for their record, [Form.Alert] has the quote.
//
// If two visitors change one field of a form for an actors.Edit, [Form.Conflicts] returns the stored value that the second one is shown.
// [Form.KeepMine] and [Form.UseSaved] make their choice. Rows that show ids merge by cell, and a choice concerns only the disputed ones.
//
// [Page.Goto] opens a dialog that has an address, and [Page.CloseDialog] closes it. The forms behind it keep their entries.
//
// # Bad networks
//
// [Page.Cut], [Page.Freeze], [Page.DropNext], [Page.RepeatNext] and [Page.ReorderNext] disturb the connection of a page. [Site.Restart]
// replaces the application, like a deployment. [LongPolling] makes a page follow without a WebSocket.
//
// # Limits
//
// A Page knows the protocol and the DOM. It runs no JavaScript, has no layout and no focus, shows no views.Pending, and cannot
// type while an update arrives. It sends files in one request with their form, and it has no buttons "Send again", "Do it again" and
// "Clear the selection". A form that saves itself does not wait after the alert "This form has changed".
// [Form.Press] returns when the form is ready again, so a test cannot click a busy form. Test those in a real browser.
//
// A Page has none of the client's rules for actions that overlap or fail. It does not ignore a repeated press, does not drop a dialog's
// second submit before its next page, does not try a visit again, and does not add up filters.
//
// A Page has no Back, and [Page.Goto] is a load. Rows that a visitor has added or removed do not return after a sign-in, but their
// texts are quoted.
//
// # Concurrency
//
// The methods of one Page are for one goroutine at a time. Different pages can be used at once.
//
// # Lifecycle
//
// Everything that Serve and Get started ends with the test.
package webtest
