package table_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// links returns the ids of the topics that the database has for the ticket with a subject.
func (h *helpdesk) links(subject string) string {
	h.t.Helper()
	return h.text(`
		SELECT coalesce(string_agg(topic_id, ' ' ORDER BY topic_id), '') FROM ticket_topics
		WHERE ticket_id = (SELECT id FROM tickets WHERE subject = $1)`, subject)
}

func (h *helpdesk) setTopics(user, id string, topics ...string) error {
	return updateAs(h.workshop, user, h.tickets, id, func(row *ticket) { row.TopicIDs = topics })
}

func TestTagsAreStoredShownAndSearched(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		page := h.ada.Get(ticketList)
		id, err := insertAs(h.workshop, "ada", h.tickets, ticket{Subject: "Door", TopicIDs: []string{"water", "", "gas", "water"}})
		must(t, err)
		want(t, "links", h.links("Door"), "gas water")
		want(t, "labels", joined(readRow(h.database, h.tickets, id).Topics, labelOf), "Gas|Water, cold")
		want(t, "found by a label", h.subjects("ada", "q=COLD"), "Door|Leak")
		want(t, "by two labels and its subject", h.subjects("ada", "q=cold+gas+doo"), "Door")

		must(t, h.setTopics("ada", id, "unused", "gas"))
		waitForJSON(page, "Unused")
		must(t, h.setTopics("ada", id, "gas", "unused"))
		want(t, "history", historyOf(h.workshop, "ada", h.tickets, h.log, id, 1), `Ada update Topics Gas, "Water, cold">Gas, Unused`+"\nAda insert")
		h.exec(`UPDATE topics SET name = 'Spare' WHERE id = 'unused'`)
		waitForJSON(page, "Spare")
	})
}

func TestTagThatIsNoChoiceIsRefused(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		const refusal = "topic_ids: This no longer exists. Choose another."
		for _, id := range []string{"theirs", "gone", "debt", "a\x00b"} {
			wantRefusal(t, id, h.setTopics("dee", "smell", "water", id), refusal)
			wantRefusal(t, id, errorOf(insertAs(h.workshop, "dee", h.tickets, ticket{Subject: "Door", AssigneeID: "dee", TopicIDs: []string{id}})), refusal)
		}
		want(t, "links", h.links("Smell")+h.links("Door"), "gas")
	})
}

func TestHiddenTagIsKeptAndNotRevealed(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		want(t, "labels", joined(listOf(h.workshop, "ben", h.tickets, "").Rows[0].Topics, labelOf), "Water, cold")
		want(t, "the boss finds", h.subjects("ada", "q=debt"), "Leak")
		want(t, "he finds", h.subjects("ben", "q=debt"), "")
		want(t, "his export", withoutMarks(h.download(h.ben, ticketList+".csv")), bom+"Subject,Topics\r\nLeak,\"\"\"Water, cold\"\"\"\r\n")

		must(t, h.setTopics("ada", "leak", "gas", "debt"))
		want(t, "his history", strings.Contains(historyOf(h.workshop, "ben", h.tickets, h.log, "leak", 1), "Debt"), false)
		confirmCSV(chooseStored(uploadCSV(h.ben, ticketList, "Subject,Topics\nLeak,Unused"), "update:subject"))
		want(t, "links after his import", h.links("Leak"), "debt unused")
	})
}

func TestOwnExportIsEqualAlthoughItLacksAHiddenTag(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		page := checkCSV(h.ben, ticketList, h.download(h.ben, ticketList+".csv"))
		wantPart(t, "counts", page.Text("#import-counts"), "Equal: 1.")
	})
}

func TestTwoEditorsBothChangeTags(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		first, second := openEditor(h.database, h.tickets, "leak"), openEditor(h.database, h.tickets, "leak")
		must(t, first(func(row *ticket) { row.TopicIDs = []string{"debt", "gas"} }))
		must(t, second(func(row *ticket) { row.TopicIDs = []string{"debt", "water", "unused"} }))
		want(t, "links", h.links("Leak"), "debt gas unused")
	})
}

func TestRestoredRowHasTheTagsThatStillExist(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		wantPart(t, "deleting a used tag", errorOf(deleteAs(h.workshop, "ada", h.topics, "water")), "Ticket")
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak")))
		must(t, errorOf(deleteAs(h.workshop, "ada", h.topics, "water")))
		must(t, errorOf(restoreAs(h.workshop, "ada", h.tickets, "leak")))
		want(t, "links", h.links("Leak"), "debt")
	})
}

func TestImportReadsTagsAsPeopleWriteThem(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		file := "Subject\tTopics\nA\tgas; DEBT;\nB\tWater, cold\nC\tGas | gas\nD\t\nE\tGas, Theirs\n"
		page := confirmCSV(uploadCSV(h.ada, ticketList, file))
		want(t, "errors", listedErrors(page), "6 Topics")
		want(t, "links", joined([]string{"A", "B", "C", "D", "E"}, h.links), "debt gas|water|gas||")

		must(t, h.setTopics("ada", h.text(`SELECT id FROM tickets WHERE subject = 'C'`), "unused"))
		want(t, "kept", cellsOf(undoCSV(page), "#import-kept + .card"), "4|C|It was changed after the import.")
	})
}

func TestImportOfAnExportBringsTagsBackUntilItIsUndone(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		exported := h.download(h.ada, ticketList+".csv")
		must(t, h.setTopics("ada", "leak", "gas"))
		must(t, h.setTopics("ada", "noise", "gas"))
		all := []string{"Leak", "Smell", "Noise"}
		page := chooseStored(uploadCSV(h.ada, ticketList, exported), "update:subject")
		want(t, "warning", warningsOf(page), "2 records were changed since the export. 2 rows replace such changes.")
		confirmCSV(page)
		want(t, "links", joined(all, h.links), "debt water|gas|")
		undoCSV(page)
		want(t, "links after the undo", joined(all, h.links), "gas|gas|gas")
	})
}

func TestWrongTagsStopTheProgram(t *testing.T) {
	t.Parallel()
	type post struct {
		category
		TagIDs []string       `json:"tag_ids" db:"-"`
		Tags   []views.Choice `json:"tags" db:"-" form:"server"`
	}
	var scope table.Scope[teamID]
	toTag := table.NewChoices[string]("tag_choices", scope, table.Source{Table: "tags", Label: "name"})
	define := func(field, labels string, choices table.AnyChoices) func() {
		tags := table.TagTable{Name: "post_tags", RowColumn: "post_id", TagColumn: "tag_id", Labels: labels, Choices: choices}
		return func() { table.New[post](scope, table.Def{Name: "posts", Alias: "p", Tags: table.Tags{field: tags}}) }
	}
	wantPanic(t, "all fields of TagTable", define("tag_ids", "tags", nil))
	wantPanic(t, "no []string", define("tags", "tags", toTag))
	wantPanic(t, `has the name "labels" in JSON`, define("tag_ids", "labels", toTag))
}
