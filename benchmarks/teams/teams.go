package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"database/sql"
	"encoding/base32"
	"encoding/gob"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	rowsPerTeam     = 200
	projectsPerTeam = 5
	pagesPerTeam    = 3

	// firstSerial makes the ids of rows as long as those of the starter.
	firstSerial = 10_000_000_000_000
)

var statuses = []string{"todo", "doing", "done"}

// team is a customer. Its tasks have the numbers 1 to rows, in the order of their creation.
type team struct {
	id       string
	isOpen   bool     // it is in the slice, so it has members, pages and all its rows
	sessions []string // the tokens of its members, one for each page

	writing sync.Mutex // is held during a write, and guards rows
	rows    int

	watch watch
}

// rowID returns the id of a task or a project.
func (t *team) rowID(number int) string {
	return fmt.Sprint(t.id, firstSerial+number)
}

// newTeams returns the same teams in each run. Their ids have the form of the starter's.
func newTeams(count int) []*team {
	teams := make([]*team, count)
	for i := range teams {
		hash := sha256.Sum256(fmt.Append(nil, "team ", i))
		t := &team{id: strings.ToLower(base32.StdEncoding.EncodeToString(hash[:])[:12]), rows: 1}
		if t.isOpen = i%*slice == 0; t.isOpen {
			t.rows = rowsPerTeam
			for range pagesPerTeam {
				t.sessions = append(t.sessions, rand.Text())
			}
		}
		teams[i] = t
	}
	slices.SortFunc(teams, func(a, b *team) int { return strings.Compare(a.id, b.id) }) // indexes fill faster in order
	return teams
}

// fill inserts the teams with their members and rows, after the application has created its tables.
func fill(ctx context.Context, db *starter.Database, teams []*team) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // fails after the commit
	restore, err := suspendTriggers(ctx, tx, db.IsPostgres)
	if err != nil {
		return fmt.Errorf("suspend the triggers: %w", err)
	}
	for _, t := range teams {
		if err := t.insertRows(ctx, tx); err != nil {
			return err
		}
		for i, token := range t.sessions {
			if err := t.insertMember(ctx, tx, t.rowID(i), token); err != nil {
				return err
			}
		}
	}
	if _, err := tx.ExecContext(ctx, restore); err != nil {
		return fmt.Errorf("restore the triggers: %w", err)
	}
	return tx.Commit()
}

// suspendTriggers makes the inserts of a transaction faster, and returns the statements that undo that.
func suspendTriggers(ctx context.Context, tx *sql.Tx, isPostgres bool) (restore string, err error) {
	suspend := `SET LOCAL session_replication_role = replica`
	restore = `RESET session_replication_role`
	if !isPostgres {
		const list = `
			SELECT coalesce(group_concat('DROP TRIGGER "' || name || '"', ';'), ''), coalesce(group_concat(sql, ';'), '')
			FROM sqlite_schema WHERE type = 'trigger' AND tbl_name IN ('tasks', 'projects')`
		if err := tx.QueryRowContext(ctx, list).Scan(&suspend, &restore); err != nil {
			return "", err
		}
	}
	_, err = tx.ExecContext(ctx, suspend)
	return restore, err
}

func (t *team) insertRows(ctx context.Context, tx *sql.Tx) error {
	const (
		numbers = `WITH RECURSIVE n(i) AS (SELECT CAST(1 AS bigint) UNION ALL SELECT i + 1 FROM n WHERE i < $2) `

		insertProjects = numbers + `
			INSERT INTO projects (id, team_id, created, name)
			SELECT CAST($1 AS text) || ($3 + i), $1, i, 'Project ' || i FROM n`
		insertTasks = numbers + `
			INSERT INTO tasks (id, team_id, created, title, status, project_id)
			SELECT CAST($1 AS text) || ($3 + i), $1, i, substr('ABCDEFGHIJKLMNOPQRSTUVWXYZ', CAST(1 + i * 7 % 26 AS int), 1) || ' task with number ' || i,
				CASE i % 3 WHEN 0 THEN 'todo' WHEN 1 THEN 'doing' ELSE 'done' END, CAST($1 AS text) || ($3 + 1 + i % $4)
			FROM n`
	)
	if _, err := tx.ExecContext(ctx, `INSERT INTO teams (id, created, name) VALUES ($1, 1, $2)`, t.id, "Team "+t.id); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, insertProjects, t.id, projectsPerTeam, firstSerial); err != nil {
		return err
	}
	_, err := tx.ExecContext(ctx, insertTasks, t.id, t.rows, firstSerial, projectsPerTeam)
	return err
}

// insertMember inserts a user who has signed in. The session has the format of the starter's session manager, scs.
func (t *team) insertMember(ctx context.Context, tx *sql.Tx, user, token string) error {
	const (
		insertUser       = `INSERT INTO users (id, email, name, password_hash, created) VALUES ($1, $2, 'Ada', 'none', 1)`
		insertMembership = `INSERT INTO memberships (team_id, user_id, created, role) VALUES ($1, $2, 1, 'owner')`
		insertSession    = `INSERT INTO sessions (token_hash, data, expires) VALUES ($1, $2, $3)`
	)
	session := struct {
		Deadline time.Time
		Values   map[string]any
	}{time.Now().Add(24 * time.Hour), map[string]any{"user_id": user, "password_version": 0}}
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(session); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, insertUser, user, user+"@example.com"); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, insertMembership, t.id, user); err != nil {
		return err
	}
	_, err := tx.ExecContext(ctx, insertSession, fmt.Sprintf("%x", sha256.Sum256([]byte(token))), data.Bytes(), session.Deadline.Unix())
	return err
}
