package main

import (
	"context"
	"embed"
	"errors"
	"io/fs"
	"net/http"

	"github.com/gin-gonic/gin"
	"github.com/pressly/goose/v3"
	"gorm.io/driver/postgres"
	"gorm.io/gorm"
)

// This file is the application as it was before Lockstep.

// Task is a row of the table tasks.
type Task struct {
	ID      int64
	Project string
	Title   string
	Author  string
}

// Member is a row of the table members.
type Member struct{ Project, UserName string }

// Session is a row of the table sessions.
type Session struct{ Token, UserName string }

// DB is the application's own handle. It is set when the program starts.
var DB *gorm.DB

//go:embed migrations/*.sql
var migrations embed.FS

// openDatabase sets DB and applies the migrations.
func openDatabase(ctx context.Context, dsn string) (err error) {
	DB, err = gorm.Open(postgres.Open(dsn))
	if err != nil {
		return err
	}
	pool, err := DB.DB()
	if err != nil {
		return err
	}
	files, err := fs.Sub(migrations, "migrations")
	if err != nil {
		return err
	}
	provider, err := goose.NewProvider(goose.DialectPostgres, pool, files)
	if err != nil {
		return err
	}
	_, err = provider.Up(ctx)
	return err
}

// authenticate refuses visitors without a session, and sets "user" for the others.
func authenticate(c *gin.Context) {
	token, _ := c.Cookie("session") // no session has an empty token
	var session Session
	err := DB.WithContext(c.Request.Context()).Take(&session, "token = ?", token).Error
	switch {
	case errors.Is(err, gorm.ErrRecordNotFound):
		c.AbortWithStatus(http.StatusUnauthorized)
	case err != nil:
		_ = c.AbortWithError(http.StatusInternalServerError, err) // returns err
	default:
		c.Set("user", session.UserName)
	}
}

// deleteTask is a handler for htmx. Users can delete their own tasks.
func deleteTask(c *gin.Context) {
	result := DB.WithContext(c.Request.Context()).Delete(&Task{}, "id = ? AND author = ?", c.Param("id"), c.GetString("user"))
	if result.Error != nil {
		_ = c.AbortWithError(http.StatusInternalServerError, result.Error) // returns the error
		return
	}
	c.Status(http.StatusNoContent)
}
