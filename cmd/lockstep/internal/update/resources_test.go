package update

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/generate"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/ownertest"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// These applications lack their modules, so an update writes its files and then fails to build.

const (
	boatsCode     = "features/boats/boats.go"
	boatsTemplate = "features/boats/boats.templ"
)

// projectWithResources has today's starter, and boats and cars of a generator that has written "Fetch" in place of "Export". fresh has
// the files of today's generator.
func projectWithResources(t *testing.T) (p project, today starter.Starter, fresh texts) {
	today, err := starter.Load(todaysFiles)
	must(t, err)
	p = newProject(t, today, nil)
	for _, line := range []string{"boats name:string", "cars name:string"} {
		must(t, generate.Run(p.folder, os.DirFS("../../_starter"), strings.Fields(line), io.Discard))
	}
	p.commit()
	p.changesNothing(today, "", "up to date")
	fresh = p.files()
	ownertest.Age(t, p.folder, `"Export"`, `"Fetch"`)
	return p, today, fresh
}

func TestResourceGetsTheRepairsOfTheGenerator(t *testing.T) {
	p, today, fresh := projectWithResources(t)
	edit := strings.NewReplacer("@ui.ImportButton(list)\n", "@ui.ImportButton(list.With(\"own\", \"1\"))\n").Replace
	p.write(texts{boatsTemplate: edit(p.files()[boatsTemplate])})
	p.commit()
	p.changesNothing(today, "--dry-run", "merged    "+boatsTemplate, "updated   features/cars/cars.templ")
	p.update(today, "", "merged    "+boatsTemplate)
	p.want(texts{boatsTemplate: edit(fresh[boatsTemplate]), "features/cars/cars_templ.go": fresh["features/cars/cars_templ.go"]})
	if status := p.git("status --porcelain"); !strings.Contains(status, `M  "web app/.lockstep/resources/boats/rendered"`) {
		t.Errorf("the record is not staged:\n%s", status)
	}
	p.changesNothing(today, "", "up to date")
}

func TestConflictInAResourceHasMarkers(t *testing.T) {
	p, today, _ := projectWithResources(t)
	p.write(texts{boatsTemplate: strings.ReplaceAll(p.files()[boatsTemplate], `"Fetch"`, `"Holen"`)})
	p.commit()
	p.update(today, "", "CONFLICT  "+boatsTemplate, "FAILED")
	if got := p.files()[boatsTemplate]; !strings.Contains(got, ">>>>>>> new code") || !strings.Contains(got, "Holen") || !strings.Contains(got, `"Export"`) {
		t.Errorf("the file is:\n%s", got)
	}
	p.changesNothing(today, "", "still have conflicts of the last update: "+boatsTemplate)
}

func TestResourceWithoutAFittingRecordStaysAsItIs(t *testing.T) {
	p, today, fresh := projectWithResources(t)
	p.write(texts{".lockstep/resources/cars": "", "migrations/29990101000000_mine.sql": "ALTER TABLE boats RENAME COLUMN name TO label;"})
	p.commit()
	p.changesNothing(today, "", "skipped   features/boats gets no repairs", "boats has no column name")

	cars := p.files()["features/cars/cars.templ"]
	p.write(texts{"migrations/29990101000000_mine.sql": ""})
	p.commit()
	p.update(today, "", "updated   "+boatsTemplate)
	p.want(texts{boatsTemplate: fresh[boatsTemplate], boatsCode: fresh[boatsCode], "features/cars/cars.templ": cars})
}

func TestResourceThatCannotBeReadDoesNotHoldBackTheStarter(t *testing.T) {
	p, today, _ := projectWithResources(t)
	p.write(texts{".lockstep/resources/boats/rendered": "damaged", "features/cars": ""})
	p.commit()
	today.Revision++
	today.Files["NEWS"] = []byte("new\n")
	p.update(today, "", "created   NEWS", "boats/rendered is missing or damaged", "features/cars gets no repairs, because you have deleted or moved it")
}
