package costs

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

var leafTypes = []string{"string", "int", "float64", "bool", "time.Time", "*int", "[]string", "[]int", "map[string]string", "actors.File"}

// writeModels returns a Go file that registers some random models. The structs of each point to each other, as those of an ORM do.
func writeModels(random *rand.Rand, count int) string {
	var b strings.Builder
	b.WriteString("package costs\n\nimport (\n\"time\"\n\"github.com/lockstep-go/lockstep/actors\"\n)\n\nvar _ time.Time\nvar _ actors.File\n")
	for m := range count {
		structs := 2 + random.IntN(7)
		name := func(i int) string { return fmt.Sprintf("m%d_%d", m, i) }
		for s := range structs {
			fmt.Fprintf(&b, "type %s struct {\nID int\nText string\nTags []string\nRows []%s\n", name(s), name((s+1)%structs))
			for f := range 3 + random.IntN(8) {
				typ := leafTypes[random.IntN(len(leafTypes))]
				switch other := random.IntN(structs); {
				case f < m+1: // each model has more pointers than the one before
					typ = "*" + name(other)
				case random.IntN(4) == 0:
					typ = []string{"[]", "[]*"}[random.IntN(2)] + name(other)
				case random.IntN(4) == 0 && other > s:
					typ = name(other)
				}
				fmt.Fprintf(&b, "F%d %s %s\n", f, typ, []string{"`form:\"server\"`", "", "", "", "", "", "", ""}[random.IntN(8)])
			}
			b.WriteString("}\n")
		}
		fmt.Fprintf(&b, "func init() { register(func(m *%s) *[]%s { return &m.Rows }) }\n", name(0), name(1))
	}
	return b.String()
}

// randomPath returns the keys that lead to a random field of a struct. "#" stands for the index of a row.
func randomPath(random *rand.Rand, typ reflect.Type) (keys []string) {
	for {
		fields := member.Of(typ)
		f := fields[random.IntN(len(fields))]
		keys = append(keys, f.Key)
		inner, isStruct := member.StructOf(f.Type)
		if f.Type.Kind() == reflect.Slice {
			if inner, isStruct = member.StructOf(f.Type.Elem()); isStruct {
				keys = append(keys, "#")
			}
		}
		if !isStruct || len(keys) > 12 || random.IntN(12) == 0 {
			return keys
		}
		typ = inner
	}
}

// nameOf returns the name in a form for a path, with an index for its rows.
func nameOf(path []string, index int) string {
	return strings.ReplaceAll(strings.Join(path, "."), "#", strconv.Itoa(index))
}
