package ui

// These choose how pages, fields and exports write amounts, numbers and dates.
const (
	Language     = "en-US" // a BCP 47 tag, such as "de-DE"
	CurrencyCode = "USD"   // of ISO 4217, such as "EUR". Another code does not convert the stored amounts.
)
