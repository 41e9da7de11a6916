package editform

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/net/idna"
)

// Control is an element of a form that has a name.
type Control struct {
	Name string
	// Kind is the type of an input in lower case, "textarea", "select", "submit" for a button, or "custom" for a custom element.
	Kind    string
	Value   string
	File    string   // the names of the stored files, if a file input was given them
	Label   string   // of a checkbox or a radio button, or ""
	Options []Option // of a select

	IsChecked, IsDisabled, IsReadOnly, IsMultiple, ShowsFile bool
	Min, Max, Step, Size                                     string // its attributes of these names
}

// Option is an option of a select.
type Option struct {
	Value, Label           string
	IsSelected, IsDisabled bool
}

// reading is a way in which a client can read a control. The value of each reading counts as untouched.
type reading int

const (
	asBrowser  reading = iota // by the value sanitization of the HTML standard
	asWritten                 // by a client that sanitizes nothing, or by a browser that lacks the type of input
	asEnabled                 // by a browser after a script has enabled it
	asChromium                // which writes the domains of e-mail addresses in ASCII
	readings
)

// sent returns what a client sends for controls that the user has not touched.
func (r reading) sent(controls []Control) (values []string) {
	for _, c := range controls {
		switch {
		case c.IsDisabled && r != asEnabled, c.isButton():
		case c.Kind == "select":
			for _, option := range c.selected(r) {
				values = append(values, option.Value)
			}
		case c.isBox() && !c.IsChecked:
		case c.isBox(), r == asWritten:
			values = append(values, c.Value)
		default:
			values = append(values, c.sanitized(r))
		}
	}
	return values
}

func (c Control) isBox() bool    { return c.Kind == "checkbox" || c.Kind == "radio" }
func (c Control) isButton() bool { return c.Kind == "submit" || c.Kind == "image" }
func (c Control) isSecret() bool { return c.Kind == "password" || c.Kind == "file" }

// isChoice reports whether the user can switch values on and off with the control.
func (c Control) isChoice() bool { return c.Kind == "checkbox" || c.Kind == "select" && c.IsMultiple }

// isLocked reports whether the user cannot change the control. Browsers ignore readonly on some kinds.
func (c Control) isLocked() bool {
	return c.IsDisabled || c.IsReadOnly && !c.isBox() && !slices.Contains([]string{"select", "range", "color", "file", "hidden"}, c.Kind)
}

// selected returns the options that a select sends.
func (c Control) selected(r reading) []Option {
	chosen := slices.DeleteFunc(slices.Clone(c.Options), func(o Option) bool { return !o.IsSelected })
	if !c.IsMultiple && len(chosen) > 1 {
		chosen = chosen[len(chosen)-1:]
	}
	if r == asWritten {
		return chosen
	}
	if size, _ := strconv.Atoi(c.Size); len(chosen) == 0 && !c.IsMultiple && size <= 1 {
		if first := slices.IndexFunc(c.Options, func(o Option) bool { return !o.IsDisabled }); first >= 0 {
			return c.Options[first : first+1]
		}
	}
	return slices.DeleteFunc(chosen, func(o Option) bool { return o.IsDisabled })
}

const asciiSpace = " \t\n\f\r"

var (
	noLineEnds  = strings.NewReplacer("\r", "", "\n", "")
	validNumber = regexp.MustCompile(`^-?(\d+(\.\d+)?|\.\d+)([eE][-+]?\d+)?$`)
	validWeek   = regexp.MustCompile(`^(\d{4,})-W(\d\d)$`)
	validClock  = regexp.MustCompile(`^([01]\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d{1,3})?)?$`)
	validColor  = regexp.MustCompile(`^#[0-9a-f]{6}$`)
	shortColor  = regexp.MustCompile(`^#([0-9a-f])([0-9a-f])([0-9a-f])[0-9a-f]?$`)
	alphaColor  = regexp.MustCompile(`^(#[0-9a-f]{6})[0-9a-f]{2}$`)
)

// SettledValue returns the value that a form must write into a color or a range. Browsers differ in what they make of other values,
// so the server could not tell whether the user has changed them.
func (c Control) SettledValue() string { return c.sanitized(asBrowser) }

// IsEmptySelect reports whether the control is a select for which a browser sends nothing.
func (c Control) IsEmptySelect() bool { return c.Kind == "select" && len(c.selected(asBrowser)) == 0 }

// sanitized returns the value that a browser gives an input.
func (c Control) sanitized(r reading) string {
	switch c.Kind {
	case "hidden", "textarea", "custom":
		return c.Value
	case "file":
		return ""
	case "url":
		return strings.Trim(noLineEnds.Replace(c.Value), asciiSpace)
	case "email":
		return sanitizeAddresses(noLineEnds.Replace(c.Value), c.IsMultiple, r)
	case "number":
		return validOrEmpty(c.Value, !math.IsNaN(numberOr(c.Value, math.NaN())))
	case "range":
		return c.sanitizeRange()
	case "color":
		return sanitizeColor(c.Value)
	case "date":
		return validOrEmpty(c.Value, isDate(c.Value))
	case "month":
		return validOrEmpty(c.Value, isDate(c.Value+"-01"))
	case "week":
		return validOrEmpty(c.Value, isWeek(c.Value))
	case "time":
		return validOrEmpty(c.Value, validClock.MatchString(c.Value))
	case "datetime-local":
		return sanitizeDateAndTime(c.Value)
	}
	return noLineEnds.Replace(c.Value)
}

func validOrEmpty(value string, isValid bool) string {
	if !isValid {
		return ""
	}
	return value
}

func isDate(text string) bool {
	t, err := time.Parse(time.DateOnly, text)
	return err == nil && t.Year() > 0
}

func isWeek(text string) bool {
	m := validWeek.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	year, week := int(numberOr(m[1], 0)), int(numberOr(m[2], 0))
	_, last := time.Date(year, time.December, 28, 0, 0, 0, 0, time.UTC).ISOWeek()
	return year > 0 && week > 0 && week <= last
}

func sanitizeAddresses(value string, isMultiple bool, r reading) string {
	addresses := []string{value}
	if isMultiple {
		addresses = strings.Split(value, ",")
	}
	for i, address := range addresses {
		addresses[i] = strings.Trim(address, asciiSpace)
		user, domain, _ := strings.Cut(addresses[i], "@")
		if r != asChromium || !strings.ContainsFunc(domain, func(r rune) bool { return r > unicode.MaxASCII }) {
			continue
		}
		if ascii, err := idna.Lookup.ToASCII(domain); err == nil {
			addresses[i] = user + "@" + ascii
		}
	}
	return strings.Join(addresses, ",")
}

func sanitizeColor(value string) string {
	value = shortColor.ReplaceAllString(strings.ToLower(strings.Trim(value, asciiSpace)), "#$1$1$2$2$3$3")
	value = alphaColor.ReplaceAllString(value, "$1")
	if !validColor.MatchString(value) {
		return "#000000"
	}
	return value
}

// sanitizeDateAndTime returns the shortest spelling of the value of a datetime-local.
func sanitizeDateAndTime(value string) string {
	date, clock, _ := strings.Cut(strings.Replace(value, " ", "T", 1), "T")
	if !isDate(date) || !validClock.MatchString(clock) {
		return ""
	}
	if strings.Contains(clock, ".") {
		clock = strings.TrimSuffix(strings.TrimRight(clock, "0"), ".")
	}
	if len(clock) > len("15:04") {
		clock = strings.TrimSuffix(clock, ":00")
	}
	return date + "T" + clock
}

// sanitizeRange returns the nearest value that is within the limits and on a step.
func (c Control) sanitizeRange() string {
	low := numberOr(c.Min, 0)
	high := max(low, numberOr(c.Max, 100))
	value := min(max(numberOr(c.Value, (low+high)/2), low), high)
	if !strings.EqualFold(c.Step, "any") {
		step, origin := numberOr(c.Step, 1), numberOr(c.Min, numberOr(c.Value, 0))
		if step <= 0 {
			step = 1
		}
		value = withoutNoise(origin + step*math.Floor(withoutNoise((value-origin)/step)+0.5))
		if value > high {
			value = withoutNoise(value - step)
		} else if value < low {
			value = withoutNoise(value + step)
		}
	}
	return strconv.FormatFloat(withoutNoise(value), 'f', -1, 64)
}

// withoutNoise removes the error of binary arithmetic, because browsers compute in decimals.
func withoutNoise(number float64) float64 {
	if math.Abs(number) < 1e-6 { // they would write it with an exponent
		return 0
	}
	return numberOr(strconv.FormatFloat(number, 'e', 11, 64), number)
}

func numberOr(text string, fallback float64) float64 {
	number, err := strconv.ParseFloat(text, 64)
	if err != nil || !validNumber.MatchString(text) {
		return fallback
	}
	return number
}
