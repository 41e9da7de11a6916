package orders

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-go/lockstep/views"
)

// customers are the records of the combobox.
type customers struct{ db *sql.DB }

func (c customers) Search(ctx context.Context, text string, limit int) ([]views.Choice, error) {
	const query = `SELECT id, name FROM customers WHERE instr(lower(name), lower(?)) > 0 ORDER BY name LIMIT ?`
	rows, err := c.db.QueryContext(ctx, query, text, limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	var found []views.Choice
	for rows.Next() {
		var choice views.Choice
		if err := rows.Scan(&choice.ID, &choice.Label); err != nil {
			return nil, err
		}
		found = append(found, choice)
	}
	return found, rows.Err()
}

func (c customers) Label(ctx context.Context, id string) (string, error) {
	var name string
	err := c.db.QueryRowContext(ctx, `SELECT name FROM customers WHERE id = ?`, id).Scan(&name)
	if errors.Is(err, sql.ErrNoRows) {
		return "", nil
	}
	return name, err
}
