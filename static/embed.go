package static

import "embed"

//go:generate go run ./build src dist

//go:embed dist lockstep.css
var embedded embed.FS
