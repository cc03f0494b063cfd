//go:build go1.24

// Reads the lab's requests and replies.

package labrpc

import (
	"reflect"
	"regexp"
	"strings"
)

const (
	requestVote     = "RequestVote"
	appendEntries   = "AppendEntries"
	installSnapshot = "InstallSnapshot"
	otherRequest    = "Other"
)

// An exchange is a request and, later, its reply.
type exchange struct {
	link
	method, kind          string
	sentAt                int64
	term                  int
	logIndex, logTerm     int // of the last entry, the previous entry or the snapshot, by kind
	leaderCommit, entries int
	lastEntry             *logEntry
	replyTerm             int
	accepted, refused     bool // neither, if the reply could not be read

	payload []payloadField // of the request, and later of the reply
}

type requestFields struct {
	kind                                           string
	term, logIndex, logTerm, leaderCommit, entries *labField
	entry                                          *entryFields
	preVote                                        *labField
}

type replyFields struct{ term, ok *labField }

type requestType struct {
	method string
	args   reflect.Type
}

var (
	requestTypes  = map[requestType]*requestFields{}
	replyTypes    = map[reflect.Type]*replyFields{}
	preVoteMethod = regexp.MustCompile(`pre_?(request)?(vote|elect)`)
	// unreadEntries says why AppendEntries cannot confirm a reading of the log. A heartbeat may have a type of its own.
	unreadEntries  *skippedCheck
	canReadEntries bool
)

const senderTerm = `(cur|curr|current|my|leaders?|candidates?|follower|reply|peer|server)term`

func findRequestFields(method string, args reflect.Type) *requestFields {
	fields := &requestFields{kind: otherRequest, term: findField(args, isInteger, `term`, senderTerm)}
	previous := findField(args, isInteger, `.*pre.*index`)
	switch name := strings.ToLower(method); {
	case fields.term == nil || preVoteMethod.MatchString(name):
		return fields
	case strings.Contains(name, "vote"):
		fields.preVote = findField(args, isBool, `(is)?pre.*`)
		// Any other flag may also mark a pre-vote, which binds nobody.
		if fields.preVote == nil && (matchingFields(args, isBool, `.*`) != nil || matchingFields(args, isRole, `.*(type|kind|phase|stage|prevote)`) != nil) {
			return fields
		}
		fields.kind = requestVote
	case strings.Contains(name, "snapshot"):
		fields.kind = installSnapshot
	case previous != nil || strings.Contains(name, "append") || strings.Contains(name, "heartbeat"):
		fields.kind = appendEntries
		fields.logIndex = findNamedField("prevLogIndex", args, isInteger, `.*pre.*index`)
		fields.logTerm = findNamedField("prevLogTerm", args, isInteger, `.*pre.*term`)
		fields.leaderCommit = findNamedField("leaderCommit", args, isInteger, `leadercommit(t?ed)?(index)?`, `commit(t?ed)?(index)?`)
		if fields.entries = findNamedField("entries", args, isLog, `.*`); fields.entries != nil {
			fields.entry = findEntryFields(fields.entries.typ)
		}
		fields.reportMissing(method)
		return fields
	}
	fields.logIndex = findField(args, isInteger, `.*last.*index`)
	fields.logTerm = findField(args, isInteger, `.*last.*term`)
	return fields
}

func (fields *requestFields) reportMissing(method string) {
	switch {
	case fields.entries != nil && fields.logIndex == nil:
		unreadEntries = &skippedCheck{logChecks, method + " has no integer argument named like PrevLogIndex", "prevLogIndex"}
		turnOffForField("repeated refusals", unreadEntries.Reason, unreadEntries.Field)
	case fields.entry != nil:
		canReadEntries = true
	case unreadEntries == nil:
		unreadEntries = &skippedCheck{logChecks, "no argument of " + method + " was recognised as a slice of entries with a term and a command", "entries"}
	}
	publishFindings()
}

func readRequest(link link, method string, arguments any) *exchange {
	rpc := &exchange{link: link, method: method[strings.LastIndex(method, ".")+1:], kind: otherRequest, sentAt: simulatedMicros(), term: unknown}
	args := reflect.Indirect(reflect.ValueOf(arguments))
	if args.Kind() != reflect.Struct {
		return rpc
	}
	rpc.payload = payloadOf(args)
	key := requestType{rpc.method, args.Type()}
	fields := requestTypes[key]
	if fields == nil {
		fields = findRequestFields(rpc.method, args.Type())
		requestTypes[key] = fields
		if fields.kind == otherRequest {
			turnOff(rpc.method, "it was not recognised as one of the paper's RPCs")
		}
	}
	rpc.term = fields.term.number(args)
	if preVote := fields.preVote.in(args); rpc.term <= 0 || preVote.IsValid() && preVote.Bool() {
		return rpc
	}
	rpc.kind = fields.kind
	rpc.logIndex = fields.logIndex.number(args)
	rpc.logTerm = fields.logTerm.number(args)
	rpc.leaderCommit = fields.leaderCommit.number(args)
	if entries := fields.entries.in(args); entries.IsValid() {
		rpc.entries = entries.Len()
		if rpc.entries > 0 && fields.entry != nil && rpc.logIndex != unknown {
			last := fields.entry.at(entries.UnsafePointer(), rpc.entries-1)
			rpc.lastEntry = &last
		}
	}
	return rpc
}

func (rpc *exchange) readReply(reply reflect.Value) {
	fields := replyTypes[reply.Type()]
	if fields == nil {
		meaning := map[string]string{requestVote: "voteGranted", appendEntries: "success"}[rpc.kind]
		fields = &replyFields{
			term: findField(reply.Type(), isInteger, `term`, senderTerm),
			ok:   findNamedField(meaning, reply.Type(), isBool, `.*grant.*|(is)?succ.*`, `(is)?(ok|accept(ed)?|agreed?|vote)`),
		}
		replyTypes[reply.Type()] = fields
		if fields.ok == nil && meaning != "" {
			turnOffForField("replies to "+rpc.method, "they have no bool named VoteGranted or Success", meaning)
		}
	}
	rpc.payload = payloadOf(reply)
	rpc.replyTerm = fields.term.number(reply)
	if ok := fields.ok.in(reply); ok.IsValid() {
		rpc.accepted = ok.Bool()
		rpc.refused = !ok.Bool()
	}
}

func (rpc *exchange) isFromLeader() bool {
	return rpc.kind == appendEntries || rpc.kind == installSnapshot
}

// isStale says that the receiver had a later term, which makes the sender disregard the rest of the reply.
func (rpc *exchange) isStale() bool { return rpc.replyTerm > rpc.term }
