// Command streams measures answers of a language model that are shown while they are written: transactions and bytes for each token, the
// time from Report to the viewers, and the rows that stay in the database. README.md has the method.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

var (
	postgresURL  = flag.String("server", "postgres://postgres@127.0.0.1:5432/postgres", "a PostgreSQL server, on which the database "+database+" is created")
	answerCount  = flag.Int("answers", 50, "that are written at once, each in a chat of its own")
	viewerCount  = flag.Int("viewers", 2, "of each chat")
	tokenCount   = flag.Int("tokens", 500, "of each answer, with 6 bytes each")
	rate         = flag.Float64("rate", 50, "tokens a second of each answer")
	messageCount = flag.Int("messages", 20, "short ones that each chat has before its answer")
	rowsAfter    = flag.Duration("rows-after", 2*time.Minute, "time from the end of the answers until their rows are counted")
	quick        = flag.Bool("quick", false, "only show that it runs")
)

const (
	maxTokens = 100_000          // a token has its number in five digits
	patience  = 30 * time.Second // for anything that should take a moment
)

// answerTime returns how long the model writes an answer.
func answerTime() time.Duration {
	return time.Duration(float64(*tokenCount) / *rate * float64(time.Second))
}

func main() {
	flag.Parse()
	if *quick {
		*answerCount, *tokenCount, *rowsAfter = 5, 100, 0
	}
	slog.SetLogLoggerLevel(slog.LevelWarn)
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "streams:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	if min(*answerCount, *viewerCount, *tokenCount) < 1 || *rate <= 0 || *messageCount < 0 {
		return errors.New("-answers, -viewers, -tokens and -rate must be positive, and -messages must not be negative")
	}
	if *tokenCount > maxTokens {
		return fmt.Errorf("-tokens is %d, and must be at most %d", *tokenCount, maxTokens)
	}
	var alone, together figures
	if err := withDatabase(ctx, func(*pgx.Conn) error { return alone.measureAlone(ctx) }); err != nil {
		return fmt.Errorf("one answer: %w", err)
	}
	if err := withDatabase(ctx, func(server *pgx.Conn) error { return together.measureTogether(ctx, server) }); err != nil {
		return fmt.Errorf("%d answers: %w", *answerCount, err)
	}
	printTable(&alone, &together)
	return nil
}

// figures are the results of answers that were written at once.
type figures struct {
	delays       []time.Duration // for each token and viewer, sorted
	bytes        int             // to the viewer that has got the most
	transactions transactions
	rows         map[string]int64 // that were added, by table
}

// percentile returns a delay in ms.
func (f *figures) percentile(p int) float64 {
	return f.delays[(len(f.delays)*p+99)/100-1].Seconds() * 1e3
}

func (f *figures) measureAlone(ctx context.Context) error {
	r, err := openRoom(ctx, 1)
	if err != nil {
		return err
	}
	defer r.close()
	return f.answer(ctx, r)
}

func (f *figures) measureTogether(ctx context.Context, server *pgx.Conn) error {
	r, err := openRoom(ctx, *answerCount)
	if err != nil {
		return err
	}
	defer r.close()
	rowsBefore, err := countRows(ctx)
	if err != nil {
		return err
	}
	before, err := countTransactions(ctx, server)
	if err != nil {
		return err
	}
	if err := f.answer(ctx, r); err != nil {
		return err
	}
	end := time.Now()
	after, err := countTransactions(ctx, server)
	if err != nil {
		return err
	}
	f.transactions = transactions{after.all - before.all, after.writing - before.writing}

	time.Sleep(time.Until(end.Add(*rowsAfter)))
	f.rows, err = countRows(ctx)
	for table := range f.rows {
		f.rows[table] -= rowsBefore[table]
	}
	return err
}

// room is a site with chats and their viewers.
type room struct {
	*site
	chats   []string
	viewers []*viewer
}

func openRoom(ctx context.Context, chatCount int) (*room, error) {
	s, err := startSite(ctx)
	if err != nil {
		return nil, err
	}
	r := &room{site: s}
	for i := range chatCount {
		if err := r.addChat(ctx, strconv.Itoa(i)); err != nil {
			r.close()
			return nil, err
		}
	}
	return r, nil
}

func (r *room) addChat(ctx context.Context, id string) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := fill.Ask(ctx, r.rt, chats.Ref(id), *messageCount); err != nil {
		return err
	}
	r.chats = append(r.chats, id)
	for range *viewerCount {
		v, err := openViewer(ctx, r.address, id)
		if err != nil {
			return err
		}
		r.viewers = append(r.viewers, v)
	}
	return nil
}

func (r *room) close() {
	for _, v := range r.viewers {
		v.close()
	}
	r.stop()
}

// answer asks in all chats at once, and waits until all viewers have the answers.
func (f *figures) answer(ctx context.Context, r *room) error {
	ctx, cancel := context.WithTimeout(ctx, answerTime()+patience)
	defer cancel()
	errs := make([]error, len(r.viewers)+len(r.chats))
	var all sync.WaitGroup
	for i, v := range r.viewers {
		all.Go(func() { errs[i] = v.watch(ctx) })
	}
	for i, id := range r.chats {
		all.Go(func() { errs[len(r.viewers)+i] = ask.Ask(ctx, r.rt, chats.Ref(id)) })
	}
	all.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	for _, v := range r.viewers {
		delays, err := v.delays(r.model.timesOf(v.chat))
		if err != nil {
			return fmt.Errorf("chat %s: %w", v.chat, err)
		}
		f.delays, f.bytes = append(f.delays, delays...), max(f.bytes, v.size())
	}
	slices.Sort(f.delays)
	return nil
}

func printTable(alone, together *figures) {
	answers, tokens := float64(*answerCount), float64(*tokenCount)
	var rows int64
	for _, n := range together.rows {
		rows += n
	}
	fmt.Printf("| %d answers at once, %d tokens each at %g a second, %d viewers each | measured |\n| --- | ---: |\n", *answerCount, *tokenCount, *rate, *viewerCount)
	fmt.Printf("| transactions for each token | %.3f |\n", float64(together.transactions.all)/answers/tokens)
	fmt.Printf("| of those that write, if nothing else uses the server | %.3f |\n", float64(together.transactions.writing)/answers/tokens)
	fmt.Printf("| bytes to a viewer for each token of %d bytes, among %d short messages | %.1f |\n", tokenBytes, *messageCount, float64(together.bytes)/tokens)
	fmt.Printf("| from `Report` to the viewer, p50 and p99, ms | %.0f, %.0f |\n", together.percentile(50), together.percentile(99))
	fmt.Printf("| the same for one answer alone | %.0f, %.0f |\n", alone.percentile(50), alone.percentile(99))
	fmt.Printf("| rows left for each answer, %v after the end | %.1f |\n", max(*rowsAfter, statisticsDelay), float64(rows)/answers)
	for _, table := range slices.Sorted(maps.Keys(together.rows)) {
		if n := together.rows[table]; n > 0 {
			fmt.Printf("| of those in `%s` | %.1f |\n", table, float64(n)/answers)
		}
	}
}
