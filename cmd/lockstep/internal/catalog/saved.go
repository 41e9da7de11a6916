package catalog

import (
	"encoding/json"
)

// saved is the JSON of some tables. Applications commit it, so each later release must be able to read it.
type saved struct {
	IsPostgres bool
	Tables     []*Table
	PrimaryKey map[string][]string // the names of columns, by table
	References []savedReference
}

type savedReference struct{ Table, Column, ToTable, ToColumn string }

// Save returns the definitions of some of the database's tables. They must include all tables to which one of them refers.
func (d *Database) Save(tables []*Table) ([]byte, error) {
	s := saved{IsPostgres: d.IsPostgres, Tables: tables, PrimaryKey: map[string][]string{}}
	for _, t := range tables {
		for _, c := range t.PrimaryKey {
			s.PrimaryKey[t.Name] = append(s.PrimaryKey[t.Name], c.Name)
		}
		for _, c := range t.Columns {
			if c.Refers != nil {
				s.References = append(s.References, savedReference{t.Name, c.Name, c.Refers.Table.Name, c.Refers.Name})
			}
		}
	}
	return json.MarshalIndent(s, "", "\t")
}

// Load returns a database with the tables that Save has written.
func Load(content []byte) (*Database, error) {
	var s saved
	if err := json.Unmarshal(content, &s); err != nil {
		return nil, err
	}
	d := &Database{IsPostgres: s.IsPostgres, Tables: s.Tables}
	for _, t := range d.Tables {
		for _, c := range t.Columns {
			c.Table = t
		}
		for _, name := range s.PrimaryKey[t.Name] {
			t.PrimaryKey = append(t.PrimaryKey, t.Column(name))
		}
	}
	for _, r := range s.References {
		d.Table(r.Table).Column(r.Column).Refers = d.Table(r.ToTable).Column(r.ToColumn)
	}
	return d, nil
}
