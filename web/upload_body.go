package web

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/internal/uploads"
)

// The library's script uploads files before it sends their submit, with this header. Such a request performs nothing.
const (
	headerUpload = "Lockstep-Upload"
	uploadProbe  = "probe"     // has only the first bytes of each file, and stores nothing; any other value stores the files
	fieldProbe   = "_ls_files" // of a probe: JSON with the size of each file, and the handle of an earlier upload
)

// After a file is refused, the rest of the request is read only if it is short. That gets the fields behind the file, and a browser
// needs them to show the form again.
const (
	maxRestOfBrowser = 8 << 20
	maxRest          = 256 << 10
	maxSkip          = 30 * time.Second // for a longer rest, if the browser would not show the refusal otherwise
)

const (
	lookahead = 2 * 4096 // what a multipart.Reader may have read beyond the current position
	framing   = 128      // bytes of a part's boundary and header that do not count, so that a form holds as much as one without files
)

// errCut ends the reading of a request whose file was refused.
var errCut = errors.New("the rest of the request is not read")

// fileGate decides whether a request may store files.
type fileGate interface {
	admitFiles(p *post) error
}

// answerUpload answers with the handle of each file. A probe gets "" for each file that must be sent.
func (p *post) answerUpload() {
	p.attached.handedOn = true
	writeJSON(p.w, http.StatusOK, map[string][]string{"handles": p.attached.handles})
}

// multipartBody reads one request of the type multipart/form-data.
type multipartBody struct {
	*post
	gate  fileGate
	asked bool // the gate

	read    int64 // bytes of the body
	content int64 // those of them that are files, and do not count for Config.MaxBody
	parts   int

	hasProbed bool         // fieldProbe was parsed
	probed    []probedFile // what is left of it
}

type probedFile struct {
	Size   int64  `json:"size"`
	Handle string `json:"handle"`
}

// readMultipart fills in the form of the request, and stores its files. Files that are refused are no error.
func (p *post) readMultipart(gate fileGate) error {
	b := &multipartBody{post: p, gate: gate}
	read := b.readStream
	if p.r.MultipartForm != nil {
		read = b.readParsed
	}
	err := read()
	if err != nil && p.r.ProtoMajor == 1 {
		p.w.Header().Set("Connection", "close") // or the server would wait for more of the body before it answers
	}
	if refusal := p.attached.refusal; refusal != nil && !isRefusal(refusal) && !p.attached.hasStoreFailed {
		return refusal
	}
	if p.attached.isCut = errors.Is(err, errCut); p.attached.isCut {
		return nil
	}
	return err
}

// readParsed takes the files of a form that a middleware has parsed, into memory and temporary files.
func (b *multipartBody) readParsed() error {
	if err := b.r.ParseMultipartForm(0); err != nil { // fails if the middleware has taken a MultipartReader
		return unreadable(err)
	}
	b.form = b.r.PostForm
	if err := b.limitForm(); err != nil {
		return err
	}
	for _, field := range slices.Sorted(maps.Keys(b.r.MultipartForm.File)) {
		for _, header := range b.r.MultipartForm.File[field] {
			if b.ignores(field) {
				continue
			}
			content, err := header.Open()
			if err != nil {
				return fmt.Errorf("open a file that a middleware has parsed: %w", err)
			}
			_, err = b.receive(field, header.Filename, content)
			_ = content.Close()
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (b *multipartBody) readStream() error {
	_, params, _ := mime.ParseMediaType(b.r.Header.Get("Content-Type"))
	b.beginForm()
	b.r.MultipartForm = &multipart.Form{Value: b.form} // so that FormValue in a fill function reads nothing
	body := io.MultiReader(&meteredBody{bufio.NewReaderSize(b.r.Body, 32<<10), b}, strings.NewReader("\r\n"), tooShort{})
	parts := multipart.NewReader(body, params["boundary"])
	for {
		part, err := parts.NextPart()
		if err == io.EOF {
			return b.checkSize(0)
		} else if err != nil {
			return unreadable(err)
		}
		if b.parts++; b.parts > b.mostValues() {
			return b.tooManyValues()
		}
		if err := b.limitName(part.FormName()); err != nil {
			return err
		}
		if part.FileName() == "" || part.FormName() == "" {
			err = b.readValue(part)
		} else {
			err = b.readFile(part)
		}
		if err != nil {
			return err
		}
	}
}

// tooShort follows a body and the end of its last line. A multipart.Reader would take an io.EOF in the header of a part for the end of the form.
type tooShort struct{}

func (tooShort) Read([]byte) (int, error) { return 0, io.ErrUnexpectedEOF }

// checkSize returns an error if all that is not a file exceeds Config.MaxBody by more than slack.
func (b *multipartBody) checkSize(slack int64) error {
	if limit := b.live.cfg.MaxBody; b.read-b.content-int64(b.parts)*framing-slack > limit {
		return &http.MaxBytesError{Limit: limit}
	}
	return nil
}

// meteredBody counts the bytes of a body, and limits those that are not files.
type meteredBody struct {
	io.Reader
	of *multipartBody
}

func (m *meteredBody) Read(p []byte) (int, error) {
	if err := m.of.checkSize(lookahead); err != nil {
		return 0, err
	}
	n, err := m.Reader.Read(p)
	m.of.read += int64(n)
	return n, err
}

// meteredFile counts the bytes of a file.
type meteredFile struct {
	io.Reader
	of *multipartBody
}

func (m meteredFile) Read(p []byte) (int, error) {
	n, err := m.Reader.Read(p)
	m.of.content += int64(n)
	return n, err
}

func (b *multipartBody) readValue(part *multipart.Part) error {
	value, err := io.ReadAll(part)
	if err != nil {
		return unreadable(err)
	}
	name := part.FormName()
	_, params, _ := mime.ParseMediaType(part.Header.Get("Content-Disposition"))
	_, isFileInput := params["filename"] // in which the visitor has chosen nothing
	if _, isKnown := b.input.Field(name); name == "" || isFileInput && len(value) == 0 && !isKnown {
		return nil
	}
	ofRequest := charsetOf(b.r.Header)
	return b.addEncodedValue(name, ofRequest, string(value), cmp.Or(charsetOf(http.Header(part.Header)), ofRequest))
}

func (b *multipartBody) readFile(part *multipart.Part) error {
	if b.ignores(part.FormName()) {
		return nil // NextPart skips it
	}
	content := meteredFile{part, b}
	isTaken, err := b.receive(part.FormName(), part.FileName(), content)
	if err != nil || isTaken {
		return err
	}
	err = b.skip(content)
	if errors.Is(err, errCut) && b.r.Header.Get(headerUpload) == "" { // an upload of the library's script has all fields before its files
		b.attached.unreadAfter = part.FormName()
	}
	return err
}

// skip reads past a file that is refused, or returns errCut. A form without file fields is never read far beyond Config.MaxBody.
func (b *multipartBody) skip(content io.Reader) error {
	if !b.hasFiles && (b.r.ContentLength < 0 || b.r.ContentLength > b.live.cfg.MaxBody) {
		return errCut
	}
	isBrowser, rest := senderOf(b.r) == browser, b.r.ContentLength-b.read
	isShort := b.r.ContentLength >= 0 && (rest <= maxRest || isBrowser && rest <= maxRestOfBrowser)
	for begun := time.Now(); isShort || isBrowser && !readsEarlyAnswers(b.r) && time.Since(begun) < maxSkip; {
		if _, err := io.CopyN(io.Discard, content, 32<<10); err == io.EOF {
			return nil
		} else if err != nil {
			return unreadable(err)
		}
	}
	return errCut
}

// readsEarlyAnswers reports whether a client shows an answer after the server has closed the connection in the middle of its request.
// Chromium does. Firefox reports an error of the network instead.
func readsEarlyAnswers(r *http.Request) bool {
	return !strings.HasPrefix(r.UserAgent(), "Mozilla/") || strings.Contains(r.UserAgent(), "Chrome/")
}

// receive checks a file and stores it. It reports whether the file is accepted, and reads no further as soon as it is not.
func (b *multipartBody) receive(field, name string, content io.Reader) (bool, error) {
	limits, takesFiles := b.limitsOf(field)
	if takesFiles && !b.form.Has(field) {
		b.form.Set(field, "") // so that its row exists
	}
	switch {
	case b.attached.isRefused(field):
		return false, nil
	case !takesFiles:
		b.refuseFiles(field, CodeInvalid, textNoFiles, "")
		return false, nil
	case b.live.uploads == nil:
		b.refuseFiles(field, CodeInvalid, textNoFileStore, "")
		return false, nil
	case !b.isAdmitted(), !b.hasRoom(field, limits):
		return false, nil
	}
	head, err := io.ReadAll(io.LimitReader(content, uploads.Head))
	if err != nil {
		return false, unreadable(err)
	}
	f, isAccepted := actors.File{Name: uploads.CleanName(name)}, false
	if f.Type, isAccepted = limits.Detect(head, f.Name); !isAccepted {
		b.refuseType(field, f.Type, head, limits)
		return false, nil
	}
	file := attachment{source: arrived}
	if b.r.Header.Get(headerUpload) == uploadProbe {
		file, err = b.probe(field, f, limits)
	} else {
		file.Upload, err = b.put(field, f, io.MultiReader(bytes.NewReader(head), content), limits.Max)
	}
	if cause, ok := errors.AsType[*uploads.ReadError](err); ok {
		return false, unreadable(cause.Err)
	} else if errors.Is(err, uploads.ErrTooLarge) {
		b.refuseFiles(field, CodeFileTooLarge, textFileTooLarge, limits.MaxText)
		return false, nil
	} else if errors.Is(err, uploads.ErrQuota) {
		b.warnAboutLimit("MaxUnusedBytes", b.unusedBytes)
		b.refuseFiles(field, CodeFileQuota, textFileQuota, fmt.Sprint(b.unusedBytes/1e6, " MB"))
		return false, nil
	} else if err != nil && senderOf(b.r) == browser { // it needs the fields behind the file to get its form back
		b.attached.refusal, b.attached.hasStoreFailed = newTemporary(CodeUnavailable, err), true
		return false, nil
	} else if err != nil {
		return false, newTemporary(CodeUnavailable, err)
	}
	b.attached.add(field, file)
	b.attached.handles = append(b.attached.handles, file.Handle)
	return true, nil
}

// put stores a file of at most limit bytes, if the visitor's unused uploads leave room for it.
func (b *multipartBody) put(field string, f actors.File, content io.Reader, limit int64) (uploads.Upload, error) {
	who := b.live.visitorOf(b.r)
	share := uploads.Share{Account: digestOf(who.principal, who.stranger, b.what), Bytes: b.unusedBytes * who.shares(), Most: limit}
	if b.r.ContentLength > 0 {
		share.Most = min(limit, b.r.ContentLength)
	}
	return b.live.uploads.Within(b.r.Context(), share, func() (uploads.Upload, error) {
		return b.live.uploads.Put(b.r.Context(), b.newOwner(field), f, content, limit)
	})
}

// isAdmitted asks the gate before the first file, and reports whether it has agreed.
func (b *multipartBody) isAdmitted() bool {
	if !b.asked {
		b.asked, b.attached.refusal = true, b.gate.admitFiles(b.post)
	}
	return b.attached.refusal == nil
}

// probe returns the file that a probe describes. It has a handle if an earlier upload can be used again.
func (b *multipartBody) probe(field string, f actors.File, limits uploads.Limits) (attachment, error) {
	described := b.nextProbed()
	if f.Size = described.Size; f.Size > limits.Max {
		return attachment{}, uploads.ErrTooLarge
	}
	if u, ok := b.openHandle(field, described.Handle); ok {
		if isUnused, err := b.live.uploads.IsUnused(b.r.Context(), u); isUnused || err != nil {
			return attachment{u, uploaded}, err
		}
	}
	return attachment{uploads.Upload{File: f}, announced}, nil
}

// nextProbed returns the description of the next file of a probe.
func (b *multipartBody) nextProbed() (described probedFile) {
	if !b.hasProbed {
		b.hasProbed = true
		_ = json.Unmarshal([]byte(b.form.Get(fieldProbe)), &b.probed) // the upload itself finds a size that is missing or wrong
	}
	if len(b.probed) > 0 {
		described, b.probed = b.probed[0], b.probed[1:]
	}
	return described
}

// ignores reports whether a file belongs to other middleware. Such a file keeps its place among the descriptions and the handles.
func (b *multipartBody) ignores(field string) bool {
	if _, isKnown := b.input.Field(field); isKnown || !slices.Contains(b.live.cfg.IgnoredFields, field) {
		return false
	}
	b.nextProbed()
	b.attached.handles = append(b.attached.handles, "")
	return true
}
