package importer

// The last cell of each line of an export is its mark. The mark says which row the line is, and what each of its cells was. So an import
// can tell the cells that its user has edited from the values that have changed since the export, although nothing is stored at the export.
//
// A mark gives no right: an import reaches only the rows that its user sees. It has nothing but the row's id and digests of what the
// line shows. Users keep their files, so later builds must read this format.

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// TextMarkHead is the head of the column with the marks.
var TextMarkHead = texts.New("Row mark")

// markPrefix keeps a spreadsheet from reading a mark as a number, a date or a formula. The rest is ASCII in one case, which each
// encoding has.
const markPrefix = "row_"

var markEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// The bytes of a mark are its origin, the number of its digests as a varint, those digests, the id, and a CRC of all that.
type (
	origin     [6]byte // a digest of the application, the table and the scope
	cellDigest [3]byte // of the name of a field and its cell, so the order of the fields can change
)

// Mark is a cell that ParseMark has read.
type Mark struct {
	MarkedRow
	cells []cellDigest
}

// MarkedRow is equal for all marks of one row.
type MarkedRow struct {
	ID     string
	origin origin
}

// LooksLikeMark reports whether a cell begins as a mark does.
func LooksLikeMark(cell string) bool {
	const leastLength = len(markPrefix) + 16
	if cell = strings.TrimSpace(cell); len(cell) < leastLength || !strings.EqualFold(cell[:len(markPrefix)], markPrefix) {
		return false
	}
	_, err := markEncoding.DecodeString(strings.ToLower(cell[len(markPrefix):leastLength]))
	return err == nil
}

// ParseMark reports whether a cell is a mark that has not been altered.
func ParseMark(cell string) (m Mark, ok bool) {
	text, hasPrefix := strings.CutPrefix(strings.ToLower(tidy.Words(cell)), markPrefix)
	content, err := markEncoding.DecodeString(text)
	if !hasPrefix || err != nil || len(content) <= len(m.origin)+crc32.Size {
		return m, false
	}
	content = content[:len(content)-crc32.Size]
	if encodeMark(content) != markPrefix+text {
		return m, false
	}
	rest := bytes.NewBuffer(content[copy(m.origin[:], content):])
	count, err := binary.ReadUvarint(rest)
	if err != nil || count > uint64(rest.Len()/len(cellDigest{})) {
		return m, false
	}
	for range count {
		m.cells = append(m.cells, cellDigest(rest.Next(len(cellDigest{}))))
	}
	m.ID = rest.String()
	return m, true
}

func encodeMark(content []byte) string {
	return markPrefix + markEncoding.EncodeToString(binary.BigEndian.AppendUint32(slices.Clip(content), crc32.ChecksumIEEE(content)))
}

func digestOfCell(field, cell string) cellDigest {
	sum := sha256.Sum256([]byte(field + "\x00" + cell))
	return cellDigest(sum[:])
}

func (m Mark) had(field, cell string) bool {
	return slices.Contains(m.cells, digestOfCell(field, cell))
}

// Marks writes and compares the marks of the rows of one scope.
type Marks struct {
	im     *Importer
	origin origin
	fields []markedField // those that an export has and an import can fill
}

type markedField struct {
	Field
	column, label rows.Column
}

// Marks needs the Installation of the importer.
func (im *Importer) Marks() *Marks {
	sum := sha256.Sum256([]byte(im.Installation + "\x00" + im.shape.Def.Name + "\x00" + im.shape.Scope))
	marks := &Marks{im: im, origin: origin(sum[:])}
	for _, f := range im.Fields() {
		if c, _ := im.rows.Column(f.Name); f.IsExported {
			marks.fields = append(marks.fields, markedField{f, c, im.rows.LabelColumn(c)})
		}
	}
	return marks
}

// Head returns the head of the column in an export.
func (ms *Marks) Head() string {
	return ms.im.Locale.Say(TextMarkHead)
}

// Cell returns the mark of a row that was read with its labels.
func (ms *Marks) Cell(row any) string {
	content := binary.AppendUvarint(slices.Clone(ms.origin[:]), uint64(len(ms.fields)))
	for _, f := range ms.fields {
		d := digestOfCell(f.Name, ms.storedCell(f, row))
		content = append(content, d[:]...)
	}
	return encodeMark(append(content, ms.im.shape.ID.In(row).String()...))
}

// Has reports whether a mark is from this application, table and scope.
func (ms *Marks) Has(m Mark) bool {
	return m.origin == ms.origin
}

// storedCell returns what an export has for a field, in a form that stays equal when a spreadsheet writes it differently. For a reference
// that is the label, because the user may not see the row that has the id.
func (ms *Marks) storedCell(f markedField, row any) string {
	switch {
	case f.IsTags:
		return ms.comparedLabel(f, ms.im.rows.Display(f.label, row))
	case f.IsReference:
		cell, _ := ms.im.Locale.Cell(f.label.In(row).Interface())
		return ms.comparedLabel(f, cell)
	}
	return ms.im.comparedCell(f.column, row)
}

// comparedLabel is Importer.Title that does not shorten a text.
func (ms *Marks) comparedLabel(f markedField, entry string) string {
	if entry == "" || f.Kind == locale.Text && !locale.IsValue(f.shown) {
		return tidy.Words(entry)
	}
	return ms.im.Title(f.Field, entry)
}

// Line is a row of a file.
type Line struct {
	ImportedRow
	Entries map[string]string // by the name of each field that has a column; that of a reference is its label
}

// cellIn is storedCell for a line, and reports whether that has a column for the field.
func (ms *Marks) cellIn(f markedField, line Line) (string, bool) {
	entry, ok := line.Entries[f.Name]
	switch {
	case f.IsReference:
		return ms.comparedLabel(f, entry), ok
	case line.IsUnreadable(f.Name): // such as a stored value that an enum no longer has
		return f.column.Cleaned(entry), ok
	}
	return ms.im.comparedCell(f.column, line.row), ok
}

// IsUnedited reports whether a line has the cells with which it was exported.
func (ms *Marks) IsUnedited(m Mark, line Line) bool {
	return !slices.ContainsFunc(ms.fields, func(f markedField) bool {
		cell, hasColumn := ms.cellIn(f, line)
		return hasColumn && !m.had(f.Name, cell)
	})
}

// Comparison says who has changed the fields of a row since its export. Only the user has edited a field that it does not name.
type Comparison struct {
	Equal     []string // the line has the stored value
	Newer     []string // only the stored value has changed
	Contested []string // both have changed
}

// Compare compares a line with its row of ReadStored.
func (ms *Marks) Compare(m Mark, line Line, stored ImportedRow) (c Comparison) {
	var edited []string
	lost := slices.Clone(m.cells) // of the exported cells that the row no longer has
	for _, f := range ms.fields {
		now := ms.storedCell(f, stored.row)
		lost = slices.DeleteFunc(lost, func(d cellDigest) bool { return d == digestOfCell(f.Name, now) })
		switch cell, hasColumn := ms.cellIn(f, line); {
		case !hasColumn:
		case cell == now:
			c.Equal = append(c.Equal, f.Name)
		case m.had(f.Name, now):
			edited = append(edited, f.Name)
		case m.had(f.Name, cell):
			c.Newer = append(c.Newer, f.Name)
		default:
			c.Contested = append(c.Contested, f.Name)
		}
	}
	if len(lost) == 0 { // the program has got these fields since the export
		c.Contested = nil
	}
	if ms.im.ReusesIDs() && len(c.Newer)+len(c.Contested) > 0 { // the row may be another one that has got the same key
		c.Contested = append(c.Contested, edited...)
	}
	return c
}
