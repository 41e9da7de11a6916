package telemetry

import "github.com/lockstep-go/lockstep/internal/mistake"

// StoredText returns the text that operators see beside failed work. That of a panic begins with the application's innermost call, so that a list
// which cuts the text still shows it.
func (f Failure) StoredText() string {
	if call := mistake.FirstOwnCall(f.Stack); call != "" {
		return call + ": " + f.Text
	}
	return f.Text
}
