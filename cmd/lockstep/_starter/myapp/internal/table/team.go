package table

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

const teamColumn = "team_id"

// NewPerTeam is NewScoped for the column team_id. The empty team, which a route outside of teams has, reads and writes nothing.
func NewPerTeam[T any, S ~string](def Def) Scoped[T, S] {
	t := NewScoped[T, S](teamColumn, def)
	t.needsTeam = true
	return t
}

// TeamChoices are the rows of a Source for a combobox on the pages of a team, whose id is an S. Only In leads to them.
type TeamChoices[S ~string] struct {
	Query *TeamQuery[S] // belongs into the types of a feature, and needs the rule that Readers returns
	find  finder
}

// TeamQuery is the live query of TeamChoices.
type TeamQuery[S ~string] = livequery.Query[TeamLookup[S], []views.Choice]

// TeamLookup is one question of a combobox in a team.
type TeamLookup[S ~string] struct {
	Team S `json:"team_id"`
	Lookup
}

// RuleTables adds the tables that its rule reads to a query, as forMembers does.
type RuleTables[S ~string] func(*TeamQuery[S]) *TeamQuery[S]

// TeamChoicesOf is ChoicesOf for a table with the column team_id. It offers each team its own rows.
func TeamChoicesOf[L any, S ~string](name string, withRule RuleTables[S], source Source) TeamChoices[S] {
	source.inTeam = teamColumn + " = ?"
	source.TeamReads = slices.Concat(source.TeamReads, []string{source.Table})
	return newTeamChoices(name, withRule, source, labels[L](source).find)
}

// MemberChoicesOf is ChoicesOf for the table users. It offers each team its members.
func MemberChoicesOf[L any, S ~string](name string, withRule RuleTables[S], source Source) TeamChoices[S] {
	source.inTeam = "id IN (SELECT user_id FROM memberships WHERE team_id = ?)"
	source.Reads = slices.Concat(source.Reads, []string{"memberships"}) // withRule gives this table its key
	return newTeamChoices(name, withRule, source, withEmailsOfNamesakes(labels[L](source).find))
}

// withEmailsOfNamesakes adds the e-mail address to each label that another choice has too.
func withEmailsOfNamesakes(find finder) finder {
	return func(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
		found, err := find(ctx, tx, lookup)
		if err != nil {
			return nil, err
		}
		uses := map[string]int{}
		for _, choice := range found {
			uses[choice.Label]++
		}
		for i, choice := range found {
			if uses[choice.Label] == 1 {
				continue
			}
			var email string
			if err := tx.QueryRowContext(ctx, `SELECT email FROM users WHERE id = $1`, choice.ID).Scan(&email); err != nil {
				return nil, err
			}
			found[i].Label += " (" + email + ")"
		}
		return found, nil
	}
}

// SharedChoicesOf is ChoicesOf for a table that belongs to no team. It offers each team all rows.
func SharedChoicesOf[L any, S ~string](name string, withRule RuleTables[S], source Source) TeamChoices[S] {
	return newTeamChoices(name, withRule, source, labels[L](source).find)
}

func newTeamChoices[S ~string](name string, withRule RuleTables[S], source Source, find finder) TeamChoices[S] {
	c := TeamChoices[S]{find: find}
	c.Query = withRule(livequery.New(name, c.findInTeam, source.tables()...))
	for _, table := range source.TeamReads {
		c.Query.Key(table, teamColumn)
	}
	return c
}

// Readers returns the rule of Query, for a right in a team.
func (c TeamChoices[S]) Readers(may func(context.Context, S) error) actors.Rule {
	return c.Query.Readers(func(ctx context.Context, lookup TeamLookup[S]) error { return may(ctx, lookup.Team) })
}

// In returns the choices of one team. The team is an argument, because the context of an open page has none.
func (c TeamChoices[S]) In(team S) ChoicesInTeam[S] {
	return ChoicesInTeam[S]{query: c.Query, team: team}
}

func (c TeamChoices[S]) findInTeam(ctx context.Context, tx *sql.Tx, lookup TeamLookup[S]) ([]views.Choice, error) {
	if lookup.Team == "" {
		return nil, nil
	}
	lookup.Owner = string(lookup.Team)
	return c.find(ctx, tx, lookup.Lookup)
}

func (c TeamChoices[S]) check(ctx context.Context, tx *sql.Tx, team, field, id string) error {
	if team == "" && id != "" {
		return errNoChoice(field)
	}
	return c.find.check(ctx, tx, team, field, id)
}

// ChoicesInTeam are what a combobox offers in one team.
type ChoicesInTeam[S ~string] struct {
	query  *TeamQuery[S]
	team   S
	stored views.Choice
}

// WithStored also shows the choice that a stored row has, even if it is no longer offered, such as a member who has left.
func (c ChoicesInTeam[S]) WithStored(id string, label any) ChoicesInTeam[S] {
	c.stored = views.Choice{ID: id, Label: Reference(id, label)}
	return c
}

// First implements views.FirstChoices.
func (c ChoicesInTeam[S]) First(ctx context.Context, limit int) ([]views.Choice, error) {
	return c.read(ctx, Lookup{Limit: limit})
}

// Search implements views.Choices.
func (c ChoicesInTeam[S]) Search(ctx context.Context, text string, limit int) ([]views.Choice, error) {
	return c.read(ctx, Lookup{Text: text, Limit: limit})
}

// Label implements views.Choices.
func (c ChoicesInTeam[S]) Label(ctx context.Context, id string) (string, error) {
	if id == c.stored.ID {
		return c.stored.Label, nil
	}
	found, err := c.read(ctx, Lookup{ID: id, Limit: 1})
	if len(found) == 0 {
		return "", err
	}
	return found[0].Label, nil
}

func (c ChoicesInTeam[S]) read(ctx context.Context, lookup Lookup) ([]views.Choice, error) {
	return views.Read(ctx, c.query.With(TeamLookup[S]{c.team, lookup}))
}
