package generate

import "testing"

func TestHiddenRowIsToldFromOneWithABlankLabel(t *testing.T) {
	f := newFolder(t)
	f.generate("--team fees amount:money")
	f.generate("--team days day:date?")
	f.generate("--team visits day:references fee:references")
	f.has("features/visits/visits.go", "*value.Money", `db:"day_row.id"`, "Title:  titleOf", `value.Reference(row.DaySeenID, row.Day) == ""`)
	f.generate("--team payments fee:references")
	f.generate("--team receipts note:string payment:references")
	f.has("features/receipts/receipts.go", "PaymentSeenID")
	f.refuses("--team trips day:references day_seen_id:int", "DaySeenID twice")
}
