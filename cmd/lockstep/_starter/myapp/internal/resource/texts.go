package resource

import (
	"cmp"
	"reflect"
	"strings"

	"example.com/myapp/internal/ui"
)

// Texts has what the pages of a table say. An empty text gets its default, which is made of One and Many. For another language, translate
// withDefaults, and let each feature set the sentences that do not fit its noun.
type Texts struct {
	One, Many string // as in the middle of a sentence, such as "API key"

	Heading, Search string // of the list; the first also names its item in the menu and its tab
	New, Add, Added string // the button and title of the dialog for a new row, its submit button, and the message after it
	Edit, Saved     string // the title of the dialog of a row that is gone, and the message after an edit

	Missing, WhyMissing, ShowAll string // the heading, the reason and the link on the page of a row that is gone

	DeleteSelected          string // the question before checked rows are deleted
	Deleted                 string // the message after a row is deleted on its own page
	DeletedOne, DeletedMany string // the message after a deletion in the list; each text for many has {count}

	DeletedHeading, SearchDeleted string // of the page of the deleted rows
	Restored                      string // the message after a restore on that page
	RestoredOne, RestoredMany     string // the message after Undo

	SavedMany, TooLate      string // the defaults for Action.DoneAll and Action.TooLate
	SkippedOne, SkippedMany string // about the checked rows that an action has left
}

func (t Texts) withDefaults(singular, plural string, hasRoles bool) Texts {
	one := cmp.Or(t.One, strings.ReplaceAll(singular, "_", " "))
	many := cmp.Or(t.Many, strings.ReplaceAll(plural, "_", " "))
	defaults := Texts{
		One:            one,
		Many:           many,
		Heading:        ui.LabelOf(many),
		Search:         "Search " + many,
		ShowAll:        "Show all " + many,
		Missing:        "This " + one + " does not exist",
		WhyMissing:     "It may have been deleted.",
		New:            "New " + one,
		Add:            "Add " + one,
		Added:          "The " + one + " is added.",
		Edit:           "Edit " + one,
		Saved:          "The " + one + " is saved.",
		DeleteSelected: "Delete the selected " + many + "?",
		Deleted:        "The " + one + " is deleted.",
		DeletedHeading: "Deleted " + many,
		SearchDeleted:  "Search deleted " + many,
		Restored:       "The " + one + " is restored.",
		SavedMany:      "{count} " + many + " are saved.",
		TooLate:        "This is no longer possible.",
		SkippedOne:     "1 " + one + " is unchanged, because this is not possible for it.",
		SkippedMany:    "{count} " + many + " are unchanged, because this is not possible for them.",
		DeletedOne:     "1 " + one + " is deleted.",
		DeletedMany:    "{count} " + many + " are deleted.",
		RestoredOne:    "1 " + one + " is restored.",
		RestoredMany:   "{count} " + many + " are restored.",
	}
	if hasRoles {
		defaults.WhyMissing = "It may have been deleted, or your role may not see it."
	}
	for field, text := range reflect.ValueOf(&t).Elem().Fields() {
		if text.IsZero() {
			text.Set(reflect.ValueOf(defaults).FieldByIndex(field.Index))
		}
	}
	return t
}
