// Package executable identifies the running program by its content, for builds that have no version.
package executable

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"sync"
)

// Hash returns a hash of the running program. Only the first call reads the file.
func Hash() (string, error) { return hash() }

var hash = sync.OnceValues(func() (string, error) {
	f, err := open()
	if err != nil {
		return "", fmt.Errorf("open the executable: %w", err)
	}
	defer func() { _ = f.Close() }()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return "", fmt.Errorf("read the executable: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:12]), nil
})

func open() (*os.File, error) {
	// On Linux this is the running file, even if a deployment has replaced it.
	if f, err := os.Open("/proc/self/exe"); err == nil {
		return f, nil
	}
	path, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return os.Open(path)
}
