//go:build unix

package main

import "fmt"

// useImport is a step of TestStarterIsAccessibleInLightDarkAndOnAPhone. It needs the assetsResource.
func (b *starterBrowser) useImport() {
	const file = "Name;Price (cents);Stock;Status;Bought\n\xA3ukasz's saw;1250;3;active;24.3.2027\nDrill;9900;4;draft;25.3.2027\n" +
		"Level;many;1;draft;26.3.2027\nErgebnis;11150;8;;"
	b.uploadCSV("/assets", file)
	b.WaitText("#import-status", "Your answer is needed")
	b.inspect("import-encoding")
	b.Click(`[name=encoding][value="Windows-1250"]`)
	b.Click("#import-check")
	b.WaitFor(`document.querySelector("[type=radio][name=last]") !== null`)
	b.inspect("import-questions")
	b.Click(`[name=last][value="4"]`)
	b.Click(`[name="columns.1.unit"][value="2"]`)
	b.Click("#import-check")
	b.WaitText("#import-status", "Ready to import 2 rows")
	b.WaitFor(`/Łukasz's saw\s+\$12\.50/.test(document.querySelector("#import-preview").innerText)`)
	b.WaitFor(`document.querySelector("select[name=encoding]").value === "Windows-1250"`)
	b.inspect("import-preview")

	b.Click("#import-confirm")
	b.WaitText("#import-status", "Imported 2 rows")
	b.inspect("import-done")
	b.AnswerDialogs(true)
	b.Click("#import-undo")
	b.WaitText("#import-status", "Took back 2 rows")
}

// uploadCSV gives each byte of a file to the page as a character.
func (b *starterBrowser) uploadCSV(list, content string) {
	b.Goto(b.site.URL(list + "/import"))
	b.waitForLivePage("Import")
	b.Eval(fmt.Sprintf(`{
		const chosen = new DataTransfer();
		chosen.items.add(new File([Uint8Array.from(%q, (letter) => letter.charCodeAt(0))], "tools.csv"));
		document.querySelector("[type=file]").files = chosen.files;
	}`, content), nil)
	b.Click(".import .primary")
}
