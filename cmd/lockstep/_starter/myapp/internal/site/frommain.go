package site

import "io/fs"

// embeddedFiles has the folders assets and migrations.
type embeddedFiles interface {
	fs.ReadFileFS
	fs.ReadDirFS
}

// Main sets these, so the initial value of another variable cannot use them, nor call AssetURL.
var (
	assets, migrations embeddedFiles
	featuresOfMain     []Feature
)
