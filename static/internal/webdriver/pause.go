package webdriver

import "time"

// Pause sleeps between two tries of a wait that has begun at the given time. Each try costs the browser CPU time, so the pause is a quarter
// of the time that has passed, from 15 to 100 milliseconds.
func Pause(began time.Time) {
	time.Sleep(min(max(time.Since(began)/4, 15*time.Millisecond), 100*time.Millisecond))
}
