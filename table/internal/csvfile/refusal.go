package csvfile

import (
	"strconv"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

var (
	textSpreadsheet = texts.New("This is a spreadsheet's own format, such as XLSX, XLS, ODS or Numbers, or a ZIP archive. " +
		"Open it, choose “Save as” or “Export” and the type CSV, and upload that file.")
	textMarkup         = texts.New("This is a web page or an XML file. If a spreadsheet opens it, save it there as CSV, and upload that file.")
	textNoText         = texts.New("This is no CSV file. Save your table as CSV, and upload that file.")
	textEmpty          = texts.New("This file is empty.")
	textLongRow        = texts.New("A row of this file has more than 1 MB. A quotation mark may not be closed.")
	textTooManyColumns = texts.New("This file has more than {limit} columns. Delete those that you do not need.")
	textTooManyLines   = texts.New("This file has more lines than a spreadsheet can hold. Delete the empty ones, or divide it.")
	textTooManyTotals  = texts.New("This file has {limit} or more lines that look like totals. Remove them, or divide it.")
	textOpenQuote      = texts.New("Line {line} has a cell that begins with a quotation mark and does not end with one. " +
		"Correct that cell, or save the file again with a spreadsheet.")
)

// Refusal tells the user why a file cannot be read, and what to do. It quotes no cell.
type Refusal struct {
	text   string
	values []string
}

// Refuse returns a Refusal. Its arguments are those of locale.Locale.Say.
func Refuse(text string, values ...string) error {
	return &Refusal{text, values}
}

// refuseAt returns a Refusal whose text has the number of a row.
func refuseAt(text string, row int) error {
	return Refuse(text, "{line}", strconv.Itoa(row))
}

// Error returns the message in English.
func (r *Refusal) Error() string { return texts.Fill(r.text, r.values...) }

// In returns the message in a language.
func (r *Refusal) In(l *locale.Locale) string { return l.Say(r.text, r.values...) }
