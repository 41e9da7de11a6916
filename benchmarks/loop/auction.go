package main

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// lotCount is the number of rows on the page. Each user bids on a lot of their own, so its number of bids shows which submits a page has.
const lotCount = 32

type lot struct {
	ID     int    `json:"id"`
	Title  string `json:"title"`
	Cents  int    `json:"cents"`
	Bids   int    `json:"bids"`
	Bidder string `json:"bidder"`
}

func (l lot) address() string { return fmt.Sprint("/lots/", l.ID) }
func (l lot) price() string   { return fmt.Sprintf("$%d.%02d", l.Cents/100, l.Cents%100) }

// bid is the form that users submit.
type bid struct {
	Lot    int    `json:"lot"`
	Cents  int    `json:"cents"`
	Bidder string `json:"bidder"`
}

func freshLots() []lot {
	lots := make([]lot, lotCount)
	for i := range lots {
		lots[i] = lot{ID: i, Title: fmt.Sprint("Painting number ", i), Cents: 1000 + 137*i}
	}
	return lots
}

const updateLot = "UPDATE lots SET cents = $2, bidder = $3, bids = bids + 1 WHERE id = $1"

type querier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

func listLots(ctx context.Context, db querier, _ struct{}) ([]lot, error) {
	found, err := db.Query(ctx, "SELECT id, title, cents, bids, bidder FROM lots ORDER BY id")
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(found, pgx.RowToStructByPos[lot])
}

func createLots(ctx context.Context) error {
	db, err := pgx.Connect(ctx, databaseURL())
	if err != nil {
		return err
	}
	defer func() { _ = db.Close(ctx) }()
	if _, err := db.Exec(ctx, "CREATE TABLE lots (id int PRIMARY KEY, title text, cents int, bids int, bidder text)"); err != nil {
		return err
	}
	var rows pgx.Batch
	for _, l := range freshLots() {
		rows.Queue("INSERT INTO lots VALUES ($1, $2, $3, $4, $5)", l.ID, l.Title, l.Cents, l.Bids, l.Bidder)
	}
	return db.SendBatch(ctx, &rows).Close()
}
