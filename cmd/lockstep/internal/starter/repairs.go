package starter

// Repair is a change of the starter that concerns security or data. "lockstep update" names it when an application gets it.
type Repair struct {
	Text  string   `json:"text"`  // the fault, and what the developer has to do
	Files []string `json:"files"` // the repair is complete only if all of these get their changes
}

// repairs only grows at its end, because an application lacks those beyond the number in its record. The empty ones keep the places of
// those that each application of 0.7 has.
var repairs = append(make([]Repair, 19),
	Repair{
		Text: "pgx, the driver of PostgreSQL, had four published vulnerabilities, which its changelog describes. go.mod now requires 5.14.1.\n" +
			"That version needs PostgreSQL 15 or later, so upgrade an older server before you deploy.",
	},
)
