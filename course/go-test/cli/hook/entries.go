//go:build go1.24

// Copies log entries out of the lab's slices. This runs at every unlock, so it reads memory directly.

package labrpc

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"
)

type logEntry struct {
	term    int
	command any
}

type entryFields struct {
	index                     *labField
	size                      uintptr
	termOffset, commandOffset uintptr
	isPointer, isShortTerm    bool
}

// findEntryFields returns nil unless the slice's elements have a term and a command.
func findEntryFields(slice reflect.Type) *entryFields {
	entry := pointee(slice.Elem())
	term := findField(entry, isInteger, `term`, `(log|entry|command|cmd)term`, `.*term.*`)
	command := findField(entry, isAny, `.*`)
	if term == nil || command == nil || len(term.path) > 1 || len(command.path) > 1 || term.typ.Size() < 4 {
		return nil
	}
	return &entryFields{
		index:         findField(entry, isInteger, `(log|entry|command|cmd)?index`),
		size:          slice.Elem().Size(),
		termOffset:    entry.Field(term.path[0]).Offset,
		commandOffset: entry.Field(command.path[0]).Offset,
		isPointer:     slice.Elem().Kind() == reflect.Pointer,
		isShortTerm:   term.typ.Size() == 4,
	}
}

func (fields *entryFields) at(array unsafe.Pointer, position int) logEntry {
	entry := unsafe.Add(array, uintptr(position)*fields.size)
	if fields.isPointer {
		if entry = *(*unsafe.Pointer)(entry); entry == nil {
			return logEntry{}
		}
	}
	command := *(*any)(unsafe.Add(entry, fields.commandOffset))
	if fields.isShortTerm {
		return logEntry{int(*(*int32)(unsafe.Add(entry, fields.termOffset))), command}
	}
	return logEntry{int(*(*int64)(unsafe.Add(entry, fields.termOffset))), command}
}

// copy returns the slice's entries, and how many at its start are those of the previous copy, which stays intact.
func (fields *entryFields) copy(slice reflect.Value, previous []logEntry) (entries []logEntry, kept int) {
	array := slice.UnsafePointer()
	for limit := min(slice.Len(), len(previous)); kept < limit; kept++ {
		entry := fields.at(array, kept)
		old := &previous[kept]
		isIdentical := *(*[2]uintptr)(unsafe.Pointer(&entry.command)) == *(*[2]uintptr)(unsafe.Pointer(&old.command))
		if entry.term != old.term || !isIdentical {
			break
		}
	}
	entries = previous
	if kept < len(previous) {
		entries = slices.Clip(previous[:kept])
	}
	for position := kept; position < slice.Len(); position++ {
		entries = append(entries, fields.at(array, position))
	}
	return entries, kept
}

func (entry logEntry) equals(other logEntry) bool {
	switch entry.command.(type) {
	case int, string:
		return entry == other
	}
	return entry.term == other.term && !commandsDiffer(reflect.ValueOf(entry.command), reflect.ValueOf(other.command))
}

// text calls no String method, which could take a lock.
func (entry logEntry) text() string {
	switch command := entry.command.(type) {
	case nil:
		return ""
	case int:
		return fmt.Sprint(command)
	case string:
		return fmt.Sprintf("%.24s", command)
	}
	return fmt.Sprintf("%T", entry.command)
}
