package main

import (
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const fileOfFirstImprint = allImprints + "/m01/file/pdf"

func pdfNamed(name string) webtest.File {
	return webtest.File{Name: name + ".pdf", Content: []byte("%PDF-1.4\n" + name)}
}

// attachPDF gives the imprint m01 a file, and returns its description.
func (s site) attachPDF(browser *webtest.Visitor, name string) actors.File {
	browser.Load(editOfFirstImprint).Form("dialog form").Attach("pdf", pdfNamed(name)).Press("Save")
	row, err := imprintRows.In("acme").Read(s.t.Context(), s.db, "m01")
	must(s.t, err)
	want(s.t, "name of the stored file", row.PDF.Name, name+".pdf")
	return row.PDF
}

func (s site) hasContent(file actors.File) bool {
	content, err := files.Open(s.t.Context(), s.config.fileStore, file)
	if errors.Is(err, fs.ErrNotExist) {
		return false
	}
	must(s.t, err)
	must(s.t, content.Close())
	return true
}

func (s site) waitForDeletion(file actors.File) {
	s.t.Helper()
	for deadline := time.Now().Add(time.Minute); s.hasContent(file); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.t.Fatalf("%s is still in the store", file.Name)
		}
	}
}

func TestFileIsDeletedOnceNoRowHasIt(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithMill(t)
	replaced, removed := s.attachPDF(ada, "replaced"), s.attachPDF(ada, "removed")
	s.waitForDeletion(replaced)
	ada.Get(editOfFirstImprint).Form("dialog form").Fill("subject", "Other").Press("Save")
	want(t, "after a save without a file", s.download(ada, fileOfFirstImprint), "%PDF-1.4\nremoved")

	ada.Get(editOfFirstImprint).Form("dialog form").Fill("pdf_edit.remove", removed.Digest).Press("Save")
	s.waitForDeletion(removed)
	want(t, "download", s.get(ada, fileOfFirstImprint).StatusCode, http.StatusNotFound)

	deleted := s.attachPDF(ada, "deleted")
	ada.Get(allImprints+"?page=2").Form("#selection").Fill("ids", "m01", "m02").Press("Delete")
	s.waitForDeletion(deleted)
	want(t, "descriptions", s.count("stored_files"), 0)
}

func TestChosenFileReplacesThatOfAColleagueOnlyAfterAQuestion(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	yielding := ada.Load(editOfFirstImprint).Form("dialog form").Attach("pdf", pdfNamed("unwanted")).Fill("subject", "Hers")
	keeping := ada.Load(editOfFirstImprint).Form("dialog form").Attach("pdf", pdfNamed("hers"))
	s.attachPDF(ben, "signed")
	for _, form := range []*webtest.Form{yielding, keeping} {
		form.Press("Save")
		want(t, "conflict", form.Conflicts()["pdf"], "signed.pdf")
	}
	yielding.UseSaved("pdf").Press("Save")
	want(t, "her subject", s.count(`imprints WHERE subject = 'Hers'`), 1)
	want(t, "with the saved value", s.download(ada, fileOfFirstImprint), "%PDF-1.4\nsigned")
	keeping.KeepMine("pdf").Press("Save")
	want(t, "with her value", s.download(ada, fileOfFirstImprint), "%PDF-1.4\nhers")
}

func TestOpenDialogShowsTheConflictOfAChosenFileAtOnce(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	page := ada.Get(editOfFirstImprint)
	form := page.Form("dialog form").Attach("pdf", pdfNamed("hers"))
	s.attachPDF(ben, "signed")
	page.WaitText("dialog .file span", "signed.pdf")
	want(t, "conflict", form.Conflicts()["pdf"], "signed.pdf")
	form.Press("Save")
	want(t, "content", s.download(ada, fileOfFirstImprint), "%PDF-1.4\nsigned")
}

func TestBoxRemovesOnlyTheFileBesideWhichItWasChecked(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	draft := s.attachPDF(ben, "draft")
	stale, live := ada.Load(editOfFirstImprint).Form("dialog form").Fill("pdf_edit.remove", draft.Digest), ada.Get(editOfFirstImprint)
	live.Form("dialog form").Fill("pdf_edit.remove", draft.Digest)
	signed := s.attachPDF(ben, "signed")
	live.WaitText("dialog .file span", "signed.pdf")
	live.Form("dialog form").Press("Save")
	stale.Press("Save")
	want(t, "error", stale.Errors()["pdf"], "Someone else has attached “signed.pdf” in the meantime. Look at it before you save again.")
	want(t, "content", s.download(ada, fileOfFirstImprint), "%PDF-1.4\nsigned")

	stale.Fill("pdf_edit.remove", signed.Digest).Press("Save")
	s.waitForDeletion(signed)
}

func TestRequiredFileCannotBeRemoved(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithFolders(t)
	fillFolder(ada.Get("/folders/r01?edit-row=1").Form("dialog form")).Press("Save")
	var owner string
	must(t, s.db.QueryRow(`SELECT owner FROM folders`).Scan(&owner))
	stored, err := folderRows.In(owner).Read(t.Context(), s.db, "r01")
	must(t, err)
	edited := stored
	edited.ScanEdit.Remove = stored.Scan.Digest
	err = folderRows.Apply(actors.NewEdit(stored, edited), &stored)
	want(t, "refused by Validate", err != nil && strings.Contains(err.Error(), "Choose a file."), true)
}

func TestPictureHasAPreviewAndItsLimitIsStated(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithFolders(t)
	page := ada.Load("/folders/r01?edit-row=1")
	want(t, "limit", page.Text(".upload small"), "Up to 100 kB")
	large := webtest.File{Name: "large.gif", Content: []byte("GIF89a" + strings.Repeat("x", 100_000))}
	page.Form("dialog form").Attach("scan", large).Press("Save")
	want(t, "error", page.Form("dialog form").Errors()["scan"], "This file is too large. The limit is 100 kB.")

	fillFolder(page.Form("dialog form")).Press("Save")
	want(t, "preview", s.get(ada, page.Find(".facts img")[0].Attr("src")).Header.Get("Content-Type"), "image/gif")
	want(t, "a field that is no file", s.get(ada, "/folders/r01/file/name").StatusCode, http.StatusNotFound)
}

func TestFileStoreIsChosenByOneSetting(t *testing.T) {
	load := func(place, database string) (files.Store, error) {
		return loadFileStore(func(string) string { return place }, config{databaseURL: database})
	}
	const postgres, folder = "postgres://127.0.0.1/lockstep_unused", "FILE_STORE must be a folder"
	for place, text := range map[string]string{
		"":                                      "FILE_STORE is not set",
		"s3://bucket":                           folder,
		"s3:/key:hunter2@127.0.0.1/bucket":      folder,
		"s3://key:hunter/2@127.0.0.1/bucket":    "%2F",
		"s3://key:12/hunter@127.0.0.1":          "%2F",
		"s3://key@127.0.0.1/bucket":             folder,
		"https://key:hunter2@127.0.0.1/bucket":  folder,
		"s3://key:hunter2@127.0.0.1/bucket?x=1": folder,
	} {
		if _, err := load(place, postgres); err == nil || !strings.Contains(err.Error(), text) || strings.Contains(err.Error(), "hunter") {
			t.Errorf("%s: the error is %v, want one with %q and without the secret", place, err, text)
		}
	}
	_, err := load(` "s3://key:hunter%2F2@127.0.0.1:1/bucket/?region=auto"`, postgres)
	must(t, err)

	data := t.TempDir()
	for place, folder := range map[string]string{"": "files", filepath.Join(data, "chosen"): "chosen"} {
		store, err := load(place, filepath.Join(data, "app.db"))
		must(t, err)
		must(t, store.Put(t.Context(), "a/b", strings.NewReader("content")))
		_, err = os.Stat(filepath.Join(data, folder))
		must(t, err)
	}
}
