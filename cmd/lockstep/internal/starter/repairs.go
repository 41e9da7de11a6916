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
	Repair{
		Text: "Without REGISTRATION, any stranger could register, and change all shared rows. A deployed site now starts only with it.\n" +
			"Before you deploy, set it to open, to invitation, or to your domains.",
		Files: []string{SiteFolder + "/config.go", SiteFolder + "/registration.go", SiteFolder + "/feature.go", SiteFolder + "/link.go"},
	},
	Repair{
		Text:  "A deleted account left its name in histories, and forms offered disabled users. Names of accounts that were deleted earlier stay.",
		Files: []string{SiteFolder + "/account_deletion.go", SiteFolder + "/account_erasure.go", SiteFolder + "/app.go", SiteFolder + "/rowscope.go"},
	},
	Repair{
		Text:  "Drafts stayed in the browser after a sign-out, and a stolen session could end its owner's other sessions without the password.",
		Files: []string{SiteFolder + "/signin.go", SiteFolder + "/account_sessions.go", SiteFolder + "/account_sessions.templ"},
	},
	Repair{
		Text:  "If the mail relay refused the sender, each e-mail was given up at once. \"admin problems\" lists such e-mails.",
		Files: []string{SiteFolder + "/mail.go", SiteFolder + "/mail_failure.go"},
	},
	Repair{
		Text:  "A restore dropped the values of renamed columns and deleted tags without a word. The history now lists them.",
		Files: []string{"internal/ui/history.templ"},
	},
	Repair{
		Text:  "A migration that was a symbolic link was never applied. It now fails the build: copy it into the folder, if your databases need it.",
		Files: []string{"main.go"},
	},
	Repair{
		Text: "A submit could set a field that its form does not show. If a program adds rows with JSON to a feature that 0.7 has generated,\n" +
			"convert that feature, or list the fields in Editable of the web.Answer of its route.",
	},
)
