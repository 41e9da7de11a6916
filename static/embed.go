package static

import "embed"

//go:generate go run ./build src dist

//go:embed dist frozen lockstep.css
var embedded embed.FS
