//go:build go1.24

// Finds the fields of the lab's types by their usual names, or by those that the user gave with --fields.

package labrpc

import (
	"fmt"
	"math"
	"net/url"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// unknown is the value of a number that could not be read.
const unknown = math.MinInt32

// givenNames maps the meaning of a field to the lab's name for it.
var givenNames, _ = url.ParseQuery(os.Getenv("RAFT_FIELDS"))

// A labField is a path into a struct. It is nil if the lab has no such field.
type labField struct {
	name string
	path []int
	typ  reflect.Type
}

type raftFields struct {
	packagePath                        string
	me, peers, mutex, dead             *labField
	term, vote, role, log, commitIndex *labField
	offsets                            []*labField // each may be the index at which the log starts
	entry                              *entryFields
	hasSeveralMutexes                  bool
}

func findRaftFields(raft reflect.Type) *raftFields {
	fields := &raftFields{
		packagePath: raft.PkgPath(),
		me:          findField(raft, isInteger, `me`, `(my|self|server|node|peer)?id`),
		peers:       findField(raft, isPeers, `peers`, `.*`),
		mutex:       findNamedField("mutex", raft, isMutex, `mu`, `.*`),
		dead:        findField(raft, isInteger, `dead`),
		term:        findNamedField("term", raft, isInteger, `cur(r|rent)?term`, `term`),
		vote:        findNamedField("votedFor", raft, isInteger, `voted?(for|to)(id)?`),
		role:        findNamedField("role", raft, isRole, `.*role`, `(cur|curr|current|raft|server|node|peer|my)?(state|status|identity)`),
		log:         findNamedField("log", raft, isLog, `logs?`, `(raft)?(log)?(s|entries|entry|entrys|list)?`),
		commitIndex: findNamedField("commitIndex", raft, isInteger, `(last)?commit(t?ed)?index`, `committed`),
		offsets: matchingFields(raft, isInteger,
			`.*(include|snap).*index|(log)?(base|offset|first|start)(log)?(index)?|index(0|offset)`),
	}
	if offset := findNamedField("snapshotIndex", raft, isInteger); offset != nil {
		fields.offsets = []*labField{offset}
	}
	fields.hasSeveralMutexes = len(matchingFields(raft, isMutex, `.*`)) > 1
	if fields.log != nil {
		fields.entry = findEntryFields(fields.log.typ)
	}
	return fields
}

// findNamedField prefers the name that the user gave for this meaning.
func findNamedField(meaning string, owner reflect.Type, accepts func(reflect.Type) bool, patterns ...string) *labField {
	if name := givenNames.Get(meaning); name != "" {
		if field := findField(owner, accepts, regexp.QuoteMeta(usualSpelling.Replace(strings.ToLower(name)))); field != nil {
			return field
		}
		turnOff(name+" of --fields", owner.Name()+" has no field of that name whose type suits "+meaning)
	}
	field := findField(owner, accepts, patterns...)
	if field == nil && readableTypes[meaning] != "" {
		unreadable[meaning] = whyUnreadable(meaning, owner, accepts, patterns[0])
	}
	return field
}

var (
	readableTypes = map[string]string{
		"term": "an integer", "votedFor": "an integer", "commitIndex": "an integer", "success": "a bool", "voteGranted": "a bool",
		"mutex": "a sync.Mutex or sync.RWMutex", "log": "a slice of entries",
	}
	// unreadable says, by meaning, why a field was not found. It is empty if --fields could help.
	unreadable = map[string]string{}
)

func whyUnreadable(meaning string, owner reflect.Type, accepts func(reflect.Type) bool, usualName string) string {
	misfits := matchingFields(owner, func(typ reflect.Type) bool { return !accepts(typ) }, usualName)
	switch {
	// A field named log or mu may be a logger, or wrap the one that is wanted.
	case len(misfits) > 0 && meaning != "log" && meaning != "mutex":
		return fmt.Sprintf("%s.%s has the type %s, and only %s can be read", owner.Name(), misfits[0].name, misfits[0].typ, readableTypes[meaning])
	case matchingFields(owner, func(typ reflect.Type) bool { return accepts(typ) && !isPeers(typ) }, `.*`) == nil:
		return fmt.Sprintf("no field of %s is %s", owner.Name(), readableTypes[meaning])
	}
	return ""
}

// findField returns the outermost field that matches the earliest pattern, or nil if two match equally well.
func findField(owner reflect.Type, accepts func(reflect.Type) bool, patterns ...string) *labField {
	var best []*labField
	for _, pattern := range patterns {
		found := matchingFields(owner, accepts, pattern)
		if len(found) > 0 && (best == nil || len(found[0].path) < len(best[0].path)) {
			best = found
		}
	}
	if best == nil || len(best) > 1 && len(best[0].path) == len(best[1].path) {
		return nil
	}
	return best[0]
}

var (
	usualSpelling = strings.NewReplacer("_", "", "idx", "index")
	storedMessage = regexp.MustCompile(`(Msg|Args|Reply|Entry|Persister)$`)
)

// matchingFields searches breadth first, also through the lab's own nested structs.
func matchingFields(owner reflect.Type, accepts func(reflect.Type) bool, pattern string) (found []*labField) {
	names := regexp.MustCompile("^(" + pattern + ")$")
	for queue := []*labField{{typ: owner}}; len(queue) > 0; queue = queue[1:] {
		parent := queue[0]
		typ := pointee(parent.typ)
		if typ.Kind() != reflect.Struct || len(parent.path) > 2 {
			continue
		}
		for i := range typ.NumField() {
			member := typ.Field(i)
			field := &labField{strings.TrimPrefix(parent.name+"."+member.Name, "."), append(slices.Clone(parent.path), i), member.Type}
			inner := pointee(member.Type)
			isOwn := inner.PkgPath() == owner.PkgPath() || inner.Name() == ""
			if accepts(member.Type) && names.MatchString(usualSpelling.Replace(strings.ToLower(member.Name))) {
				found = append(found, field)
			} else if isOwn && inner != owner && !storedMessage.MatchString(inner.Name()) {
				queue = append(queue, field)
			}
		}
	}
	return found
}

// in returns the zero Value if the field is missing or lies behind a nil pointer.
func (field *labField) in(owner reflect.Value) reflect.Value {
	if field == nil {
		return reflect.Value{}
	}
	value, _ := owner.FieldByIndexErr(field.path)
	return value
}

func (field *labField) number(owner reflect.Value) int {
	switch value := field.in(owner); {
	case value.CanInt():
		return int(value.Int())
	case value.CanUint():
		return int(value.Uint())
	}
	return unknown
}

func pointee(typ reflect.Type) reflect.Type {
	if typ.Kind() == reflect.Pointer {
		return typ.Elem()
	}
	return typ
}

func isInteger(typ reflect.Type) bool {
	return typ.Kind() >= reflect.Int && typ.Kind() <= reflect.Uint64
}
func isBool(typ reflect.Type) bool  { return typ.Kind() == reflect.Bool }
func isRole(typ reflect.Type) bool  { return isInteger(typ) || typ.Kind() == reflect.String }
func isPeers(typ reflect.Type) bool { return typ == reflect.TypeFor[[]*ClientEnd]() }
func isAny(typ reflect.Type) bool   { return typ.Kind() == reflect.Interface && typ.NumMethod() == 0 }

func isLog(typ reflect.Type) bool {
	return typ.Kind() == reflect.Slice && pointee(typ.Elem()).Kind() == reflect.Struct
}

func isMutex(typ reflect.Type) bool {
	return pointee(typ) == reflect.TypeFor[sync.Mutex]() || pointee(typ) == reflect.TypeFor[sync.RWMutex]()
}
