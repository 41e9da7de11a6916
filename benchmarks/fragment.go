package main

import (
	"fmt"
	"strings"
)

// targets is how many parts of a page a burst changes at once.
const targets = 50

// The pages that connections are opened for, alike for all peers.
const (
	pageOne  = "one"  // shows one target
	pageMany = "many" // shows all of them
)

// pageNumber shows one target, in which a change alters one number. Only Lockstep and centrifuge serve it.
const pageNumber = "number"

// fragment is the HTML that everybody pushes: a list of about size bytes, without its root's closing attributes. Target
// k shows it the n-th time.
func fragment(k, n, size int) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<ul id="t%d">`, k)
	for i := 0; b.Len() < size-40; i++ {
		fmt.Fprintf(&b, `<li class="line">Item %d: %d left</li>`, i, n)
	}
	b.WriteString("</ul>")
	return b.String()
}

// oneNumber is a list like that of fragment, in which only the item in the middle depends on n.
func oneNumber(n, size int) string {
	html := fragment(0, 7, size)
	half := len(html) / 2
	return html[:half] + strings.Replace(html[half:], ": 7 left", fmt.Sprintf(": %d left", n), 1)
}

// pushed is how many fragments a change of a page pushes to each of its connections.
func pushed(page string) int {
	if page == pageMany {
		return targets
	}
	return 1
}
