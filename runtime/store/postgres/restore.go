package postgres

import (
	"context"
	"fmt"
	"regexp"
	"strings"
)

// A parallel pg_restore can create the trigger of a partitioned table before it has loaded the partitions, and before the counters have
// their primary key. Counting would then fail each COPY, and leave the table empty. So a trigger function counts only if that key exists.
//
// The functions of releases up to 0.5 lack that condition. A function's name has a hash of its text without the condition, so that
// all releases use the same triggers. The condition is added in the same place to a new function and to one in the database.

// keyCheckPlace matches the place for the condition in a function that lacks it, also after a migration tool has reformatted the text.
// The pattern means the same to Go and to PostgreSQL.
const keyCheckPlace = `(?i)THEN\s+has_table_privilege`

var keyCheckPattern = regexp.MustCompile(keyCheckPlace)

const (
	keyCheck = `THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass(%s) AND indisprimary) AND has_table_privilege`

	// functionsWithoutKeyCheck also finds those that only another program or an earlier build needs, because a backup has them too.
	functionsWithoutKeyCheck = `SELECT oid::regproc FROM pg_catalog.pg_proc WHERE starts_with(proname, %s) AND strpos(prosrc, %s) > 0 AND prosrc ~ %s`

	// addKeyChecks replaces each function that the account may replace. That keeps its owner, grants and triggers, and locks no table.
	addKeyChecks = `DECLARE f regproc; BEGIN FOR f IN %s LOOP ` +
		`BEGIN EXECUTE regexp_replace(pg_get_functiondef(f), %s, %s); ` +
		`EXCEPTION WHEN insufficient_privilege THEN RAISE WARNING 'function %%: %%', f, SQLERRM; END; END LOOP; END`

	// misprintedFunctions finds functions with a body in standard SQL that uses an unnamed parameter beside named ones. The server prints
	// that parameter as "" for pg_dump, and cannot read this again. The search skips the body's string literals.
	misprintedFunctions = `SELECT oid::regprocedure FROM pg_catalog.pg_proc
WHERE CASE WHEN '' = ANY (proargnames) THEN regexp_replace(pg_get_function_sqlbody(oid), $$'[^']*'$$, '', 'g') ~ '[ (.[]""(?!")' END`
)

// withKeyCheck returns the body of a trigger function with the condition for its table of counters.
func withKeyCheck(body, counters string) string {
	return keyCheckPattern.ReplaceAllLiteralString(body, fmt.Sprintf(keyCheck, literal(counters)))
}

// keyCheckSQL returns the query for the store's trigger functions without the condition, and the statement that repairs them.
func (c catalog) keyCheckSQL() (find, repair string) {
	counters := literal(c.counters())
	find = fmt.Sprintf(functionsWithoutKeyCheck, literal(c.store.cfg.Prefix+"live_"), counters, literal(keyCheckPlace))
	replacement := strings.ReplaceAll(fmt.Sprintf(keyCheck, counters), `\`, `\\`)
	block := dollarQuote("do", fmt.Sprintf(addKeyChecks, find, literal(keyCheckPlace), literal(replacement)))
	return find, "DO " + strings.Replace(block, "\n", " ", 1) + ";" // doctor prints one line for a check
}

// repairTriggerFunctions adds the condition to the functions in the database. It only warns if the server refuses.
func (c *schemaConn) repairTriggerFunctions(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, c.store.cfg.Limit)
	defer cancel()
	find, repair := catalog{c.store}.keyCheckSQL()
	var functions []string
	if err := c.store.queryRow(ctx, c.conn, asTexts(find), nil, &functions); err != nil || len(functions) == 0 {
		return err
	}
	err := c.Change(ctx, false, func(ctx context.Context) error {
		if _, err := c.conn.PgConn().Exec(ctx, repair).ReadAll(); err != nil {
			return err
		}
		return c.store.queryRow(ctx, c.conn, asTexts(find), nil, &functions)
	})
	if err != nil && code(err) == "" {
		return fmt.Errorf("repair the trigger functions: %w", err)
	}
	if len(functions) > 0 {
		c.store.cfg.Logger.WarnContext(ctx, `a parallel pg_restore can leave partitioned tables empty: run the SQL that "admin doctor" prints`,
			"functions", functions)
	}
	return nil
}

// restoreProblems is a check of the store's checkProbe. It finds what would make a restore fail.
func (s *engine) restoreProblems(ctx context.Context) (problems []string, err error) {
	c := catalog{s}
	find, repair := c.keyCheckSQL()
	var misprinted, outdated []string
	if err := c.query(ctx, asTexts(misprintedFunctions), nil, &misprinted); err != nil {
		return nil, err
	}
	if err := c.query(ctx, asTexts(find), nil, &outdated); err != nil {
		return nil, err
	}
	for _, function := range misprinted {
		problems = append(problems, fmt.Sprintf(
			"pg_restore fails at the function %s, because only some of its parameters have names: name all, or run \"lockstep update\" and deploy if the function is the starter's", function))
	}
	if len(outdated) > 0 {
		problems = append(problems, fmt.Sprintf(
			"a parallel pg_restore can leave partitioned tables empty, because these trigger functions are outdated: %s. Run this as their owner: %s",
			strings.Join(outdated, ", "), repair))
	}
	return problems, nil
}

// asTexts returns a query for one row, which has the only column of another query as an array.
func asTexts(query string) string { return "SELECT ARRAY(" + query + " ORDER BY 1)::text[]" }
