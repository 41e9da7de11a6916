package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	"github.com/a-h/templ"
	"github.com/gin-gonic/gin"
	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Tasks is a live query: its name, its function, and the tables that it reads.
var Tasks = livequery.New("tasks", reading(listTasks), "tasks")

func listTasks(db *gorm.DB, project string) ([]Task, error) {
	var tasks []Task
	err := db.Where("project = ?", project).Order("id").Find(&tasks).Error
	return tasks, err
}

// NewTask is the input of the form AddTask.
type NewTask struct {
	Title string `json:"title"`
}

// Validate refuses a task without a title.
func (in NewTask) Validate(p *actors.Problems) {
	p.Check("title", strings.TrimSpace(in.Title) != "", "no_title", "Enter a title.")
}

// AddTask is the form that adds a task to a project.
var AddTask = views.DefineForm[NewTask]("add_task")

func insertTask(r *http.Request, db *gorm.DB, in NewTask) error {
	task := Task{Project: r.PathValue("project"), Title: in.Title, Author: userOf(r.Context())}
	return db.Create(&task).Error
}

var policy = actors.Rules(
	Tasks.Readers(isMember),
	web.Senders(AddTask, func(r *http.Request, _ NewTask) error {
		return isMember(r.Context(), r.PathValue("project"))
	}),
)

func isMember(ctx context.Context, project string) error {
	var count int64
	err := DB.WithContext(ctx).Model(&Member{}).
		Where("project = ? AND user_name = ?", project, userOf(ctx)).
		Count(&count).Error
	if err != nil {
		return fmt.Errorf("%w: %w", actors.ErrUndecided, err) // an open page waits, and asks again
	}
	return actors.AllowIf(count > 0)
}

func showProject(r *http.Request) (templ.Component, error) {
	return projectPage(r.PathValue("project")), nil
}

func addLiveRoutes(public, signedIn gin.IRoutes, live *web.Live) {
	stay := web.Answer{Stay: true, Again: showProject}
	addTask := web.WriteCommand(live, AddTask, writing(insertTask), stay)
	lockstep := wrap(http.StripPrefix("/lockstep", live.Handler()))
	public.Any("/lockstep/static/*path", lockstep) // the client, which the sign-in page loads too
	signedIn.Any("/lockstep/socket", lockstep)
	signedIn.Any("/lockstep/poll", lockstep)
	signedIn.GET("/projects/:project", wrap(live.Page(showProject)))
	signedIn.POST("/projects/:project/tasks", wrap(addTask))
}
