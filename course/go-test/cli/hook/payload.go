//go:build go1.24

// Lists the fields of a request or reply under the lab's own names. It calls none of the lab's methods, which could lock.

package labrpc

import (
	"fmt"
	"reflect"
)

const maxPayloadDepth = 3

// A payloadField is a name and a value. The value is text, because JSON readers round large integers.
type payloadField [2]string

func payloadOf(message reflect.Value) []payloadField {
	if !tracesEvents {
		return nil
	}
	return appendPayload(nil, "", message, 0)
}

func appendPayload(fields []payloadField, name string, value reflect.Value, depth int) []payloadField {
	add := func(name string, plain any) []payloadField {
		return append(fields, payloadField{name, fmt.Sprint(plain)})
	}
	switch kind := value.Kind(); {
	case value.CanInt():
		return add(name, value.Int())
	case value.CanUint():
		return add(name, value.Uint())
	case value.CanFloat():
		return add(name, value.Float())
	case kind == reflect.Bool:
		return add(name, value.Bool())
	case kind == reflect.String:
		return add(name, fmt.Sprintf("%.40q", value.String()))
	case kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		return add("len("+name+")", value.Len())
	case kind == reflect.Pointer || kind == reflect.Interface:
		if value.IsNil() {
			return add(name, "nil")
		}
		return appendPayload(fields, name, value.Elem(), depth)
	case kind == reflect.Struct && depth < maxPayloadDepth:
		if name != "" {
			name += "."
		}
		for i := range value.NumField() {
			// labgob sends only exported fields.
			if member := value.Type().Field(i); member.IsExported() {
				fields = appendPayload(fields, name+member.Name, value.Field(i), depth+1)
			}
		}
	}
	return fields
}
