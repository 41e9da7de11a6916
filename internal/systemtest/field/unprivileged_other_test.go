//go:build !unix

package field

import "testing"

func runUnprivileged(t *testing.T) { t.Skip("switching users requires Unix") }
