package web

import (
	"github.com/lockstep-go/lockstep/internal/filetype"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/web/internal/uploads"
)

var (
	textFileSeems   = texts.New("This file seems to be of the type {type}.")
	textFileEmpty   = texts.New("This file is empty.")
	textFileUnknown = texts.New("This file is damaged or of an unknown type. Accepted types: {example}.")
)

// refuseType refuses the files of a field because of the type of one that begins with head. The message says what that file seems to be.
func (p *post) refuseType(field, typ string, head []byte, limits uploads.Limits) {
	switch {
	case len(head) == 0:
		p.refuseFiles(field, CodeFileType, textFileEmpty, "")
	case typ == filetype.Unknown:
		p.refuseFiles(field, CodeFileType, textFileUnknown, limits.Accept.Names())
	default:
		p.refuseFiles(field, CodeFileType, textFileType, limits.Accept.Names())
		problems := p.attached.problems
		problems[len(problems)-1].Found = filetype.NameOf(typ)
	}
}
