package generate

import (
	"cmp"
	"go/ast"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// tableConstructor matches the function of a call that connects a struct with a table.
var tableConstructor = regexp.MustCompile(`^(?:table\.New|table\.NewLines|resource\.New)\[(\w+)`)

// titlesIn returns the tag db of each field with the fieldtag title, by the name of its table. A developer may have moved that word to
// another field, and a new reference must show what the table's own list shows.
func titlesIn(source *ast.File) map[string]string {
	tables, titles := map[string]string{}, map[string]string{} // both by the name of a struct
	for node := range ast.Preorder(source) {
		switch node := node.(type) {
		case *ast.TypeSpec:
			titles[node.Name.Name] = titleOf(node)
		case *ast.CallExpr:
			if found := tableConstructor.FindStringSubmatch(types.ExprString(node.Fun)); found != nil {
				tables[found[1]] = tableOf(node)
			}
		}
	}
	byTable := map[string]string{}
	for row, table := range tables {
		byTable[table] = titles[row]
	}
	return byTable
}

// existingTablesIn returns each table whose table.Def has Existing, by the exported name of one row. That is the Singular of its
// resource, or it is in the call of table.NewOne, or else it is the name of the struct.
func existingTablesIn(source *ast.File) map[string]string {
	tables := map[string]string{}
	var one string
	for node := range ast.Preorder(source) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall {
			continue
		}
		function := types.ExprString(call.Fun)
		if found := tableConstructor.FindStringSubmatch(function); found != nil && valueIn(call, "table.Def", "Existing") != nil {
			tables[found[1]] = tableOf(call)
			one = cmp.Or(name(textIn(call, "resource.Def", "Singular")).Exported(), one)
		} else if function == "table.NewOne" {
			one = cmp.Or(one, name(firstText(call.Args)).Exported())
		}
	}
	if table := tables["Row"]; table != "" && one != "" {
		delete(tables, "Row")
		tables[one] = table
	}
	return tables
}

func titleOf(row *ast.TypeSpec) string {
	for _, tag := range tagsIn(row) {
		if slices.Contains(strings.Fields(strings.ReplaceAll(tag.Get("fieldtag"), ",", " ")), "title") {
			return tag.Get("db")
		}
	}
	return ""
}

func tagsIn(row *ast.TypeSpec) (tags []reflect.StructTag) {
	for node := range ast.Preorder(row) {
		if field, ok := node.(*ast.Field); ok && field.Tag != nil {
			text, _ := strconv.Unquote(field.Tag.Value) // the parser has checked it
			tags = append(tags, reflect.StructTag(text))
		}
	}
	return tags
}

// tagsOf returns the tags of a struct in a folder of the application.
func (app *application) tagsOf(folder, structName string) []reflect.StructTag {
	for _, s := range app.sources {
		if s.name != app.identifiers[identifier{folder, structName}] {
			continue
		}
		for node := range ast.Preorder(s.syntax) {
			if row, ok := node.(*ast.TypeSpec); ok && row.Name.Name == structName {
				return tagsIn(row)
			}
		}
	}
	return nil
}

func tableOf(call *ast.CallExpr) string { return textIn(call, "table.Def", "Name") }

// textIn is valueIn for a text. It returns "" for any other value.
func textIn(node ast.Node, goType, field string) string {
	return firstText([]ast.Expr{valueIn(node, goType, field)})
}

// valueIn returns the value of a field in the first literal of a type that a node has, or nil.
func valueIn(node ast.Node, goType, field string) ast.Expr {
	for inner := range ast.Preorder(node) {
		if literal, ok := inner.(*ast.CompositeLit); ok && literal.Type != nil && types.ExprString(literal.Type) == goType {
			return pairsOf(literal)[field]
		}
	}
	return nil
}

// pairsOf returns the values of a literal by the code of their keys. It returns none for any other expression.
func pairsOf(expression ast.Expr) map[string]ast.Expr {
	pairs := map[string]ast.Expr{}
	if literal, ok := expression.(*ast.CompositeLit); ok {
		for _, element := range literal.Elts {
			if pair, ok := element.(*ast.KeyValueExpr); ok {
				pairs[types.ExprString(pair.Key)] = pair.Value
			}
		}
	}
	return pairs
}

// label returns the column that names the rows of a table, in its own list and in references to it. If that column is a reference, the
// label of its table follows it, and so on. The result is nil if no column fits. visited are the tables that lead to this one.
func (s schema) label(table string, visited ...string) columns {
	visited = append(slices.Clip(visited), table)
	for _, c := range slices.SortedStableFunc(slices.Values(s[table]), func(a, b column) int { return a.rank() - b.rank() }) {
		switch {
		case slices.Contains(standardColumns, c.name), c.isTeam, slices.Contains(visited, c.refersTo):
		case c.refersTo == "":
			return columns{c}
		case s[c.refersTo].has("id") && s.mayShow(table, c):
			if rest := s.label(c.refersTo, visited...); rest != nil {
				c.refersToOwned = s[c.refersTo].scope() == ownerScope
				return append(columns{c}, rest...)
			}
		}
	}
	return nil
}

// rank is lower for a column that is a better label.
func (c column) rank() int {
	isNamed := (c.name == "name" || c.name == "title") && !c.isBool()
	return slices.Index([]bool{c.isTitle, isNamed, c.isString && c.isRequired, !c.isBool(), true}, true)
}
