//go:build go1.24

// Compares the commands of a service, which are the lab's own types.

package labrpc

import "reflect"

// commandsDiffer looks only at what encoding preserves and nobody can change in place:
// exported numbers, strings and flags that are not behind a pointer, a slice or a map.
func commandsDiffer(a, b reflect.Value) bool {
	if !a.IsValid() || !b.IsValid() || a.Type() != b.Type() {
		return false
	}
	switch {
	case a.Kind() == reflect.Interface:
		return commandsDiffer(a.Elem(), b.Elem())
	case a.Kind() == reflect.Struct:
		for i := range a.NumField() {
			if a.Field(i).CanInterface() && commandsDiffer(a.Field(i), b.Field(i)) {
				return true
			}
		}
	case a.CanInt() || a.CanUint() || a.Kind() == reflect.String || a.Kind() == reflect.Bool:
		return !a.Equal(b)
	}
	return false
}
