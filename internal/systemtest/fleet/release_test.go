package fleet

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
)

// deskProcess is the address of a process of testdata/repeats.
type deskProcess string

func startDesk(t *testing.T, program, folder string) deskProcess {
	cmd := exec.Command(program, folder)
	cmd.Stderr = os.Stderr
	input, _ := cmd.StdinPipe()
	output, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = input.Close()
		_ = cmd.Wait()
	})
	address, err := bufio.NewReader(output).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return deskProcess(strings.TrimSpace(address))
}

// request sends a request of Ada, and returns the body of an answer with status 200.
func (p deskProcess) request(t *testing.T, method, path string, body io.Reader, header http.Header) []byte {
	t.Helper()
	r, _ := http.NewRequestWithContext(t.Context(), method, string(p)+path, body)
	r.Header = header
	session := cmp.Or(header.Get("X-Session"), "first")
	for name, value := range map[string]string{"Origin": string(p), "Accept": "application/json", "X-User": "ada", "X-Session": session} {
		r.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	text, _ := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		t.Fatalf("%s %s: %s %s", method, path, response.Status, text)
	}
	return bytes.TrimSpace(text)
}

// post sends a note. It has the file itself if the handle is "".
func (p deskProcess) post(t *testing.T, path, key, handle string, header http.Header) []byte {
	t.Helper()
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	_ = w.WriteField("_ls_key", key)
	_ = w.WriteField("text", "hello")
	if handle != "" {
		_ = w.WriteField("file", handle)
	} else {
		file, _ := w.CreateFormFile("file", "a.txt")
		_, _ = io.WriteString(file, "content")
	}
	_ = w.Close()
	header.Set("Content-Type", w.FormDataContentType())
	return p.request(t, http.MethodPost, path, &body, header)
}

func (p deskProcess) newKey(t *testing.T) string {
	page := p.request(t, http.MethodGet, "/", nil, http.Header{})
	return string(regexp.MustCompile(`name="_ls_key" value="([^"]*)"`).FindSubmatch(page)[1])
}

func (p deskProcess) upload(t *testing.T, path, key string) (handle string) {
	var answer struct{ Handles []string }
	if err := json.Unmarshal(p.post(t, path, key, "", http.Header{"Lockstep-Upload": {"1"}}), &answer); err != nil {
		t.Fatal(err)
	}
	return answer.Handles[0]
}

// Each submit goes to a process of the release and to one of this build.
func TestS35_RepeatIsStoredOnceBetweenThisBuildAndTheLastRelease(t *testing.T) {
	folder, program := t.TempDir(), processtest.Build(t, ".", "./testdata/repeats")
	released := releasetest.Build(t, releasetest.Last, "./examples/repeats", []string{"testdata/repeats/main.go"})
	old, current := startDesk(t, released, folder), startDesk(t, program, folder)

	total := 0
	for _, path := range []string{"/action", "/write"} {
		count := 0
		for _, renders := range []deskProcess{old, current} {
			for _, order := range [][]deskProcess{{old, current}, {current, old}} {
				for _, withHandle := range []bool{false, true} {
					key, handle := renders.newKey(t), ""
					if withHandle {
						handle = order[0].upload(t, path, key)
					}
					count, total = count+1, total+1
					for _, p := range order {
						if got, want := string(p.post(t, path, key, handle, http.Header{})), fmt.Sprintf(`{"result":%d}`, count); got != want {
							t.Fatalf("%s, old page: %t, old process: %t, with a handle: %t: got %s, want %s", path, renders == old, p == old, withHandle, got, want)
						}
					}
				}
			}
		}
	}
	if stored, _ := filepath.Glob(filepath.Join(folder, "files", "*", "*")); len(stored) != total {
		t.Errorf("%d submits have left the files %q", total, stored)
	}

	for _, path := range []string{"/action", "/write"} { // the page is from an earlier session than both requests
		form := url.Values{"_ls_key": {current.newKey(t)}, "text": {"hello"}}.Encode()
		header := http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "X-Session": {"second"}}
		first := old.request(t, http.MethodPost, path, strings.NewReader(form), header)
		if repeat := current.request(t, http.MethodPost, path, strings.NewReader(form), header); !bytes.Equal(first, repeat) {
			t.Errorf("%s answers %s, and then %s", path, first, repeat)
		}
	}
}
