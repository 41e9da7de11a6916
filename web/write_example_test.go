package web_test

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type CommentInput struct {
	Body string `json:"body"`
}

var AddComment = views.DefineForm[CommentInput]("add_comment")

func insertComment(r *http.Request, tx *sql.Tx, in CommentInput) (id int64, err error) {
	err = tx.QueryRowContext(r.Context(), "INSERT INTO comments (body) VALUES (?) RETURNING id", in.Body).Scan(&id)
	return id, err
}

// A form that writes an ordinary table. The first submit is sent twice, and stored once.
func ExampleWrite() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		panic(err)
	}
	defer func() { _ = db.Close() }()
	err = db.Write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE comments (id INTEGER PRIMARY KEY, body TEXT)")
		return err
	})
	if err != nil {
		panic(err)
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{Policy: actors.Rules(AddComment.Public())})
	if err != nil {
		panic(err)
	}
	defer func() { _ = rt.Close() }()
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
	if err != nil {
		panic(err)
	}
	handler := web.Write(live, AddComment, insertComment, web.Answer{
		Editable: []string{"body"}, // which no form shows in this example
		NextFrom: web.Result(func(_ *http.Request, id int64) string { return fmt.Sprint("/comments/", id) }),
	})

	for _, key := range []string{"first", "first", "second"} {
		submit := httptest.NewRequest("POST", "https://blog.example/comments", strings.NewReader("body=Hello&_ls_key="+key))
		submit.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		submit.Header.Set("Origin", "https://blog.example")
		answer := httptest.NewRecorder()
		handler(answer, submit)
		fmt.Println(answer.Code, answer.Header().Get("Location"))
	}
	// Output:
	// 303 /comments/1
	// 303 /comments/1
	// 303 /comments/2
}
