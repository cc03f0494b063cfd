//go:build go1.24

package process

import (
	"bytes"
	"errors"
	"io"
	"time"
)

const (
	// Long enough for a goroutine that is about to listen to do so.
	dialDelay = time.Millisecond
	backlog   = 128
)

// Conn is the part of net.Conn that the tester uses.
type Conn = io.ReadWriteCloser

// Listener is the part of net.Listener that the tester uses.
type Listener = *listener

var listeners = map[string]*listener{}

// Listen opens a socket in memory.
func Listen(_, address string) (Listener, error) {
	l := &listener{address: address, owner: Current(), pending: make(chan Conn, backlog)}
	l.owner.sockets = append(l.owner.sockets, l)
	listeners[address] = l
	return l, nil
}

// Dial connects to a socket that Listen has opened.
func Dial(_, address string) (Conn, error) {
	time.Sleep(dialDelay)
	l := listeners[address]
	if l == nil {
		return nil, errors.New("connection refused")
	}
	client := newConn(Current())
	client.peer = newConn(l.owner)
	client.peer.peer = client
	l.pending <- client.peer
	return client, nil
}

type listener struct {
	address string
	owner   *Process
	pending chan Conn
}

func (l *listener) Accept() (Conn, error) {
	if c, ok := <-l.pending; ok {
		return c, nil
	}
	return nil, io.ErrClosedPipe
}

func (l *listener) Close() error {
	if listeners[l.address] == l {
		delete(listeners, l.address)
		close(l.pending)
	}
	return nil
}

// One end of a connection, with one reader. Unlike net.Pipe, it buffers, so a writer never waits for a killed process.
type conn struct {
	peer     *conn
	received bytes.Buffer
	changed  chan struct{}
	closed   bool
}

func newConn(owner *Process) *conn {
	c := &conn{changed: make(chan struct{}, 1)}
	owner.sockets = append(owner.sockets, c)
	return c
}

func (c *conn) Read(data []byte) (int, error) {
	for !c.closed {
		if c.received.Len() > 0 || c.peer.closed {
			return c.received.Read(data)
		}
		<-c.changed
	}
	return 0, io.ErrClosedPipe
}

func (c *conn) Write(data []byte) (int, error) {
	if c.closed || c.peer.closed {
		return 0, io.ErrClosedPipe
	}
	defer c.peer.wake()
	return c.peer.received.Write(data)
}

func (c *conn) Close() error {
	c.closed = true
	c.wake()
	c.peer.wake()
	return nil
}

func (c *conn) wake() {
	select {
	case c.changed <- struct{}{}:
	default:
	}
}
