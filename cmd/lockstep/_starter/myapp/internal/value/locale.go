package value

import (
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
)

// Locale makes package table write texts and values as the pages do. Its field Translate can get the same function as that of web.Config.
var Locale = &table.Locale{
	Language: ui.Language,
	Label:    ui.LabelOf,
	Currency: ui.Currency,
	Months:   MonthNames(),
}
