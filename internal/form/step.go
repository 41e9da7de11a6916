package form

// What a form in steps sends.
const (
	FieldStep = "_ls_step" // the hidden field with the name of the step that is shown
	NextStep  = "next:"    // begins the value of a button that asks for a step after the fields before it were checked
)

// RemoveRow begins the value of a button that removes a row.
const RemoveRow = "remove:"
