//go:build go1.24

// Collects findings, and writes those that can be trusted. The process may end at any time, so the trace is always current.

package labrpc

import (
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

type finding struct {
	Type    string `json:"type"`
	Time    int64  `json:"time"`
	Kind    string `json:"kind"`
	Message string `json:"message"`
	Server  int    `json:"server"`
	Term    int    `json:"term"`
	Index   int    `json:"index,omitempty"`
	Other   *int   `json:"other,omitempty"`
	sourcePlace
	// Place says how the source place relates to the finding, unless the event itself happened there.
	Place string `json:"place,omitempty"`
	// Mutex is the one that is watched, if the lab has several.
	Mutex string `json:"mutex,omitempty"`
}

// A skippedCheck says which checks are off, and why. Field is the meaning that --fields could supply.
type skippedCheck struct {
	Checks string `json:"checks"`
	Reason string `json:"reason"`
	Field  string `json:"field,omitempty"`
}

type sourcePlace struct {
	Function   string `json:"function,omitempty"`
	SourceFile string `json:"sourceFile,omitempty"`
	Line       int    `json:"line,omitempty"`
	Caller     string `json:"caller,omitempty"`
}

// A findingList holds the first finding of each kind.
type findingList []finding

var (
	messageFindings, termFindings, published findingList
	checksOff                                = []skippedCheck{}
)

func (list findingList) hasKind(kind string) bool {
	return slices.ContainsFunc(list, func(found finding) bool { return found.Kind == kind })
}

func (list *findingList) add(found finding, format string, values ...any) {
	// A server that is shutting down may discard its state.
	if list.hasKind(found.Kind) || calledFrom(func(function string) bool { return function == "Kill" }) {
		return
	}
	found.Type = "finding"
	found.Time = simulatedMicros()
	found.Message = fmt.Sprintf(format, values...)
	if found.Function == "" && list == &messageFindings {
		found.sourcePlace = currentPlace(callWrapper)
	} else if found.Function == "" {
		// Fields are compared at an unlock or an RPC. Any code may have written them since the previous one.
		found.sourcePlace = currentPlace(lockWrapper)
		found.Place = "noticed"
		if fields := watched.fields; fields.hasSeveralMutexes && fields.mutex != nil {
			found.Mutex = fields.mutex.name
		}
	}
	*list = append(*list, found)
	publishFindings()
}

func turnOff(checks, reason string) { turnOffForField(checks, reason, "") }

func turnOffForField(checks, reason, meaning string) {
	if why := unreadable[meaning]; why != "" {
		reason, meaning = why, ""
	}
	if skipped := (skippedCheck{checks, reason, meaning}); !slices.Contains(checksOff, skipped) {
		checksOff = append(checksOff, skipped)
	}
	publishFindings()
}

// settleFindings makes the findings of a finished cluster final.
func settleFindings() {
	messageFindings = slices.Clone(published)
	termFindings = nil
}

func publishFindings() {
	if watched.fields == nil {
		return
	}
	trusted := slices.Clone(messageFindings)
	if watched.fields.term != nil {
		trusted = append(trusted, termFindings...)
	}
	if len(watched.readings) > 0 {
		for _, found := range watched.readings[0].findings {
			doubts := func(reading *logReading) bool {
				return !slices.Contains(reading.findings, found) || !reading.isConfirmed() && !slices.Contains(published, found)
			}
			if !slices.ContainsFunc(watched.readings, doubts) {
				trusted = append(trusted, found)
			}
		}
	}
	for _, found := range published {
		if !slices.Contains(trusted, found) {
			traceLine("retract", jsonLine{"kinds": []string{found.Kind}})
		}
	}
	for _, found := range trusted {
		if !slices.Contains(published, found) {
			writeTrace(found)
		}
	}
	published = trusted
	traceReading()
}

var (
	closureSuffix = regexp.MustCompile(`(\.(func|gowrap|deferwrap)?\d+|-fm)+$`)
	lockWrapper   = regexp.MustCompile(`(?i)unlock|^(with|release)(lock|mutex)`)
	callWrapper   = regexp.MustCompile(`(?i)^(send|call)(RequestVote|AppendEntr(y|ies)|InstallSnapshot|RPC)?$`)
	placesAt      = map[uintptr][]sourcePlace{}
)

// labStack lists the calls in the lab's Raft package, innermost first.
func labStack() (stack []sourcePlace) {
	var counters [32]uintptr
	for _, counter := range counters[:runtime.Callers(2, counters[:])] {
		places, known := placesAt[counter]
		if !known {
			frame, _ := runtime.CallersFrames([]uintptr{counter}).Next()
			if strings.HasPrefix(frame.Function, watched.fields.packagePath+".") || strings.Contains(frame.Function, "(*Raft).") {
				name := closureSuffix.ReplaceAllString(frame.Function, "")
				places = []sourcePlace{{name[strings.LastIndex(name, ".")+1:], filepath.Base(frame.File), frame.Line, ""}}
			}
			placesAt[counter] = places
		}
		stack = append(stack, places...)
	}
	return stack
}

func calledFrom(matches func(function string) bool) bool {
	return slices.ContainsFunc(labStack(), func(place sourcePlace) bool { return matches(place.Function) })
}

// currentPlace skips functions that only wrap the unlock or the call.
func currentPlace(wrapper *regexp.Regexp) sourcePlace {
	stack := labStack()
	for depth, place := range stack {
		if depth == len(stack)-1 || !wrapper.MatchString(place.Function) {
			for _, caller := range stack[depth:] {
				if place.Caller == "" && caller.Function != place.Function {
					place.Caller = fmt.Sprintf("%s (%s:%d)", caller.Function, caller.SourceFile, caller.Line)
				}
			}
			return place
		}
	}
	return sourcePlace{}
}

func placeOfHandler(method string, handler reflect.Value) sourcePlace {
	file, line := runtime.FuncForPC(handler.Pointer()).FileLine(handler.Pointer())
	return sourcePlace{method, filepath.Base(file), line, ""}
}
