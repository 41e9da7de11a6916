package starter

// Repair is a change of the starter that concerns security or data. "lockstep update" names it when an application gets it.
type Repair struct {
	Text  string   `json:"text"`  // the fault, and what the developer has to do
	Files []string `json:"files"` // the repair is complete only if all of these get their changes
}

const site = SiteFolder + "/"

// repairs only grows at its end, because an application lacks those beyond the number in its record.
var repairs = []Repair{
	{
		Text: "On PostgreSQL, pg_restore could not load a backup. Deploy this update, and then take a new backup.\n" +
			"Lockstep's docs/reference/upgrading.md says how to restore the backups that you have.",
		Files: []string{site + "migrate.go"},
	},
	{
		Text:  "In Safari, a click anywhere in a table opened its last row, so users could edit the wrong one.",
		Files: []string{"assets/app.css"},
	},
	{
		Text: "After Back, the fields for texts, decimals and money were empty. The tab's storage now keeps their entries,\n" +
			`so give a field that holds a secret templ.Attributes{"autocomplete": "off"}.`,
		Files: []string{"internal/ui/field.templ"},
	},
	{
		Text:  "A second SIGTERM ended the program in the middle of a request.",
		Files: []string{site + "main.go"},
	},
	{
		Text:  "On PostgreSQL, a migration that waited for a long transaction blocked all other writers of the table.",
		Files: []string{site + "migrate.go"},
	},
	{
		Text: "Each admin command applied the migrations of its build to the live database. Now only the server does,\n" +
			"so a deploy that has used such a command to migrate must start the server instead.",
		Files: []string{site + "admin.go", site + "app.go", site + "database.go"},
	},
	{
		Text: "Migrations from two branches got the same number. Their numbers are now times, and a late one is applied.\n" +
			"Begin the name of a migration that you write yourself with the output of: date -u +%Y%m%d%H%M%S",
		Files: []string{site + "migrate.go"},
	},
	{
		Text: "Fields stored wrong values without a message: 1200 for the number 12,00, 1,250.00 for the amount 12$50,\n" +
			"and 0027 for the year 27. Rows that have such values keep them, so look for dates before the year 1000.",
		Files: []string{"internal/ui/field.templ", "internal/value/date.go", "internal/value/money.go"},
	},
	{
		Text: "Fields now read numbers in one language, which is en-US, so 1,250 is 1250. If your users type a decimal comma,\n" +
			"follow \"Translate the starter\" in Lockstep's docs/guide/languages.md before you deploy.",
		Files: []string{site + "app.go", "internal/ui/locale.go"},
	},
	{
		Text:  "Enter on the checkbox of a row pressed the first bulk action. Without JavaScript, that deleted the checked rows.",
		Files: []string{"assets/app.js", "internal/ui/table.templ"},
	},
	{
		Text: "If your own web.Config has had Files, set FILE_STORE to the same folder or bucket before you deploy.\n" +
			"Otherwise the starter uses the folder \"files\" beside the database, and the files that you have stored answer 404.",
		Files: []string{site + "filestore.go"},
	},
	{
		Text:  "A migration with a name such as add_link.sql was skipped without a word. The start now fails, and names the file.",
		Files: []string{site + "migrate.go"},
	},
	{
		Text: "Common passwords were accepted, and a stranger could guess without end. After 80 wrong passwords in a row,\n" +
			"a password now works only in its user's own browsers, until the next sign-in or a reset.",
		Files: []string{site + "app.go", site + "password.go", site + "password_failures.go", site + "signin.go"},
	},
	{
		Text: "An exported text like Meier;=1+1;x ran as a formula in a spreadsheet that expected another separator. Such a text\n" +
			"now has the invisible character U+FEFF before its sign, which your own programs that read exports should remove.",
		Files: []string{"internal/table/csv.go"},
	},
	{
		Text: "With --team and --under, SQLite reads all of a team's rows to delete one parent. Add an index for each such reference,\n" +
			"as in: CREATE INDEX invoices_of_customer ON invoices (customer_id, team_id);",
	},
	{
		Text: "A row could be saved below its own child. That is now refused for parent_id, and rows that are in a cycle stay there.\n" +
			`If a tree has another reference, as with --under boss, add Parent: "boss_id" to its table.Def.`,
	},
	{
		Text: "A SQLite column of the type STRING or UUID stored 1234 for the text 01234, which is now refused. Stored rows keep their numbers.",
	},
	{
		Text: "A file that a colleague attached while a dialog was open could be replaced and deleted without a question.\n" +
			"If you have your own copy of ui.FileField, give its views.Field the stored file in place of nil.",
		Files: []string{"internal/ui/file.templ"},
	},
	{
		Text:  "If SQL deleted a session during a request that put a value into it, its user stayed signed in.",
		Files: []string{site + "session.go"},
	},
}
