// Package sqlfile reads the SQL statements of a database driver. Each file holds the statements of one topic, with a name, a
// comment and named parameters:
//
//	-- name: EffectFail(id, finished_at, error)
//	-- Keeps an effect that was given up, for operators.
//	UPDATE effects SET state = 'failed', finished_at = @finished_at, error = @error WHERE id = @id
//
// A statement takes its arguments in the order in which the parameters first appear in its text, unless its name is followed by
// another order, as here. User variables of MySQL must begin with @lockstep_, so that they are not taken for parameters.
package sqlfile

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Placeholders writes the parameters of a statement as the database expects them. It gets their numbers in the order of the text,
// the first argument being 1, and returns one placeholder for each.
type Placeholders func(numbers []int) []string

// Dollar writes $1, $2 and so on, for PostgreSQL.
func Dollar(numbers []int) []string { return prefixed("$", numbers) }

// Numbered writes ? if each argument is used once and in order, and otherwise ?1, ?2 and so on, for SQLite.
func Numbered(numbers []int) []string {
	for i, n := range numbers {
		if n != i+1 {
			return prefixed("?", numbers)
		}
	}
	return Plain(numbers)
}

// Plain writes ?, for MySQL. A parameter that appears twice takes two arguments.
func Plain(numbers []int) []string { return slices.Repeat([]string{"?"}, len(numbers)) }

func prefixed(prefix string, numbers []int) []string {
	list := make([]string, len(numbers))
	for i, n := range numbers {
		list[i] = prefix + strconv.Itoa(n)
	}
	return list
}

var (
	heading   = regexp.MustCompile(`^(\w+)(?:\(([\w, ]+)\))?$`)
	parameter = regexp.MustCompile(`@@?\w+`)
)

// Load returns the texts of all statements in the folder sql, by name and without their comments. It panics if a file is not well
// formed, because drivers embed their files and load them when the program starts.
func Load(files fs.FS, placeholders Placeholders) map[string]string {
	names, err := fs.Glob(files, "sql/*.sql")
	if err != nil || len(names) == 0 {
		panic(fmt.Sprintf("no SQL files: %v", err))
	}
	texts := map[string]string{}
	for _, file := range names {
		content, err := fs.ReadFile(files, file)
		if err != nil {
			panic(err)
		}
		before, rest, _ := strings.Cut("\n"+string(content), "\n-- name: ")
		if strings.TrimSpace(before) != "" {
			panic(file + " does not begin with the name of a statement")
		}
		for part := range strings.SplitSeq(rest, "\n-- name: ") {
			name, text, err := parse(part, placeholders)
			if err == nil && texts[name] != "" {
				err = fmt.Errorf("another statement has the same name")
			}
			if err != nil {
				panic(fmt.Sprintf("%s: statement %s: %v", file, name, err))
			}
			texts[name] = text
		}
	}
	return texts
}

func parse(part string, placeholders Placeholders) (name, text string, err error) {
	head, text, _ := strings.Cut(part, "\n")
	parts := heading.FindStringSubmatch(head)
	if parts == nil {
		return head, "", fmt.Errorf("the line of its name is not well formed")
	}
	if !strings.HasPrefix(text, "-- ") {
		return parts[1], "", fmt.Errorf("it has no comment")
	}
	for strings.HasPrefix(text, "-- ") {
		_, text, _ = strings.Cut(text, "\n")
	}
	text, err = replace(strings.TrimSpace(text), parts[2], placeholders)
	return parts[1], text, err
}

// replace replaces the parameters of a text by placeholders. The order is empty or lists all parameters.
func replace(text, order string, placeholders Placeholders) (string, error) {
	var used, arguments []string
	for _, found := range parameter.FindAllString(text, -1) {
		if isParameter(found) {
			used = append(used, found[1:])
		}
	}
	if order != "" {
		arguments = strings.Split(order, ", ")
	}
	numbers := make([]int, len(used))
	for i, name := range used {
		at := slices.Index(arguments, name)
		if at < 0 && order != "" {
			return "", fmt.Errorf("@%s is missing in the order of its arguments", name)
		}
		if at < 0 {
			at, arguments = len(arguments), append(arguments, name)
		}
		numbers[i] = at + 1
	}
	for _, name := range arguments {
		if !slices.Contains(used, name) {
			return "", fmt.Errorf("it has no parameter @%s", name)
		}
	}
	next := placeholders(numbers)
	return parameter.ReplaceAllStringFunc(text, func(found string) string {
		if !isParameter(found) {
			return found
		}
		placeholder := next[0]
		next = next[1:]
		return placeholder
	}), nil
}

// isParameter reports whether a name that begins with @ is not a variable of MySQL.
func isParameter(name string) bool {
	return !strings.HasPrefix(name, "@@") && !strings.HasPrefix(name, "@lockstep_")
}
