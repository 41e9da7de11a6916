package actors

// File describes an uploaded file. A message or a row holds this description, and the file store holds the content. The zero File
// means that the visitor has chosen none.
//
// The input of a form can have fields of the types File, *File and []File. Their tags limit what a visitor can upload:
//
//	Picture actors.File   `json:"picture" max:"5MB" accept:"image/*"`
//	Papers  []actors.File `json:"papers" max:"1GiB" accept:".pdf,text/csv" count:"3"`
//
// The tag max is the size of one file, in B, kB, MB, GB, KiB, MiB or GiB; the default is 10MB. The tag count is the number of files in
// a slice; the default is 10. The tag accept lists media types and extensions as the HTML attribute does; the default is any type.
// "image/*" does not include SVG, nor "text/*" HTML, because these can contain scripts: add image/svg+xml or text/html to accept them.
//
// The first bytes of the content decide whether a file is a page or a program, and which other types it can have. Among those, the
// extension of the name decides. So any harmless text with the name a.json is application/json, and its reader must check that it is valid.
// For an extension that the library does not know, a field takes any harmless file with that name.
//
// Only an upload sets such a field. Form values and JSON documents cannot.
type File struct {
	Key    string `json:"key"`    // names the content in the file store
	Name   string `json:"name"`   // as the visitor called it; text, never a path
	Size   int64  `json:"size"`   // in bytes
	Type   string `json:"type"`   // the media type, from the content and the name
	Digest string `json:"digest"` // SHA-256 of the content, in hexadecimal
}
