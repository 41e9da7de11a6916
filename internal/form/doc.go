// Package form decodes the values of an HTML form, or a JSON document, into a typed input, and formats values for form fields.
//
//	var in Order
//	result, err := form.Of(reflect.TypeFor[Order]()).Decode(r.PostForm, form.Options{Language: "de"}, &in)
//
// The result lists all fields that could not be decoded, and the input has the others. Ambiguous text is a problem, and is never guessed.
//
// # Names
//
// A field has its JSON key as its name. The fields of a nested struct have dotted names, such as "ship.city". A slice of structs is a
// list of rows, with names such as "lines.0.qty". The indexes only order the rows, and can have gaps. An empty value for "lines.0"
// creates a row whose fields send nothing, such as one of checkboxes. Any other slice takes all values of its name. An input that is not
// a struct has the name "value".
//
// The tag label names a field in messages. Without it, the key unit_price becomes "Unit price".
//
// The tag form:"server" closes a field, with all that it contains. For a form and for JSON, the input does not have that field, and it is
// zero after decoding. The tag does not close a field whose own name is server, in upper or lower case.
//
// # Values
//
//	string          as it is, with LF for CR LF
//	whole number    +5, 007, 2.0, 1e3, 1 000, 1.000.000, in the digits of any script
//	float           also .5, 12,50, 1.234,50, 1,234.50
//	bool            true, on, yes, 1, false, off, no, 0; a checkbox can have a hidden field with false beside it
//	time.Time       2026-03-04, 4.3.2026, either with 09:05 and an offset; 2026-03; 2026-W10; 09:05, which is in the year 0 and in UTC
//	time.Duration   30s, 1h 30min, 01:30 (hours and minutes); 0, and nanoseconds from a million on
//	pointer         nil if the value is blank
//	actors.File     only from Options.Files
//
// A type with a method UnmarshalJSON or UnmarshalText decodes itself. Of its errors, a visitor reads only the message of an actors.Reject.
// If it also has UnmarshalForm, that method reads all that visitors send, and MarshalForm can choose what a field shows.
// The option "string" of a json tag has no effect on a form.
//
// A time without an offset is in Options.Location. A time that the clocks skip there is a problem. For one that they show twice,
// [time.Date] chooses the offset, because a date field gives the visitor no way to choose. A time that the visitor has not changed has the
// offset that the form has recorded in [FieldShown].
//
// # Point and comma
//
// One point or comma before three digits, as in 1.234 and 1,234, can begin decimals or separate thousands. The tag number decides:
//
//	no tag          The point begins decimals, as a number field sends it. The comma is what it is in the visitor's language, and a
//	                problem if that is not known. A whole number refuses both as the start of decimals. If the language has a decimal
//	                comma, the point is a problem too in a field that the form has marked as typed, see [Schema.TypedMark].
//	number:"local"  Both are what they are in the visitor's language: 1.234 is 1234 in German. Use it only for text fields.
//	number:"point"  The point begins decimals and the comma separates thousands, in every language.
package form
