package rows

// TellApart returns the texts of a column that differs in two rows. If they are equal, it adds the cells of an export.
func (t *Table) TellApart(c Column, before, after any, from, to string) (fromText, toText string) {
	if from != to || t.def.References[c.Name] != nil {
		return from, to
	}
	a, _ := t.locale.Cell(c.In(before).Interface())
	b, _ := t.locale.Cell(c.In(after).Interface())
	return from + " (" + a + ")", to + " (" + b + ")"
}
