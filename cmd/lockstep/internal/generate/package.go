package generate

import (
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/module"
)

// goPackage is the package of a feature.
type goPackage struct {
	Module  string
	Package string // also the name of its folder and of its files
}

// evasion ends a name that is not free, as in vendorfeature.
const evasion = "feature"

// specialPackage matches the names of packages and folders to which the go command gives a meaning.
var specialPackage = regexp.MustCompile(`^(main|init|internal|testdata|vendor|documentation|v\d+)$`)

// namesInTests are those that a generated test has in scope where it opens its feature.
var namesInTests = strings.Fields("fmt http url strings testing webtest site sitetest value fill filled t s ada ben")

// packageFor returns the package of a resource or an actor. Its name has no underscores, to which the go command gives a meaning in
// the name of a file, as in time_windows.go.
func (app *application) packageFor(feature name) goPackage { return packageNamed(app.module, feature) }

func packageNamed(modulePath string, feature name) goPackage {
	plain := strings.ReplaceAll(string(feature), "_", "")
	isDevice := module.CheckImportPath(plain) != nil // of Windows, such as aux
	return goPackage{modulePath, plain + textIf(token.IsKeyword(plain) || specialPackage.MatchString(plain) || isDevice, evasion)}
}

func (p goPackage) folder() string     { return path.Join(featuresFolder, p.Package) }
func (p goPackage) importPath() string { return p.Module + "/" + p.folder() }

// nameAmong returns the name under which a file imports the package. It hides none that is taken, and none of Go.
func (p goPackage) nameAmong(taken []string) string {
	free := p.Package
	for slices.Contains(taken, free) || types.Universe.Lookup(free) != nil {
		free += evasion
	}
	return free
}

// importAs returns the line that imports the package under a name.
func (p goPackage) importAs(name string) string {
	return textIf(name != p.Package, name+" ") + strconv.Quote(p.importPath())
}

// NameInTest returns the name under which the feature's test knows the package.
func (p goPackage) NameInTest() string { return p.nameAmong(namesInTests) }

// ImportInTest returns the line that imports the package under that name.
func (p goPackage) ImportInTest() string { return p.importAs(p.NameInTest()) }
