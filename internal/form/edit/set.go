package edit

import "reflect"

// Set is what a slice with the tag merge:"set" had when its change began. The change adds and removes only the elements in which the new
// value differs from that, so it has no conflicts.
type Set struct {
	Elements []Sum `json:"elements,omitempty"`
}

// SetOf returns nil for a field that is no set.
func SetOf(f *Field, value reflect.Value) *Set {
	if !f.IsMany || f.Row != nil || f.Tag.Get("merge") != "set" {
		return nil
	}
	set := new(Set)
	for _, element := range value.Seq2() {
		set.Elements = append(set.Elements, Precision{}.valueSum(element, 0))
	}
	return set
}

// merge returns the stored elements that the user has not removed, and then those that they have added, each once.
func (s *Set) merge(stored, value reflect.Value) reflect.Value {
	isKnown, isWanted, isMerged := map[Sum]bool{}, map[Sum]bool{}, map[Sum]bool{}
	for _, sum := range s.Elements {
		isKnown[sum] = true
	}
	for _, element := range value.Seq2() {
		isWanted[Precision{}.valueSum(element, 0)] = true
	}
	merged := reflect.MakeSlice(stored.Type(), 0, stored.Len())
	add := func(elements reflect.Value, keeps func(Sum) bool) {
		for _, element := range elements.Seq2() {
			if sum := (Precision{}).valueSum(element, 0); keeps(sum) && !isMerged[sum] {
				merged, isMerged[sum] = reflect.Append(merged, element), true
			}
		}
	}
	add(stored, func(sum Sum) bool { return isWanted[sum] || !isKnown[sum] })
	add(value, func(sum Sum) bool { return !isKnown[sum] })
	return merged
}
