// Package labrpc has the names that the hook patches. It delivers each call at once.
package labrpc

import (
	"reflect"
	"strings"
)

type Network struct{}

func (n *Network) Enable(end interface{}, up bool) {}

func (n *Network) Connect(end interface{}, name interface{}) {}

func (n *Network) DeleteServer(name interface{}) {}

func (n *Network) Cleanup() {}

type ClientEnd struct {
	endname interface{}
	target  func() *Service
}

func NewEnd(name string, target func() *Service) *ClientEnd { return &ClientEnd{name, target} }

func (c *ClientEnd) Call(name string, in interface{}, out interface{}) bool {
	done := make(chan bool)
	c.target().calls <- func() {
		c.target().dispatch(strings.TrimPrefix(name, "Raft."), reflect.ValueOf(in), reflect.ValueOf(out))
		done <- true
	}
	return <-done
}

type Service struct {
	object reflect.Value
	calls  chan func()
}

// MakeService runs the handlers in its caller's process.
func MakeService(object interface{}) *Service {
	s := &Service{reflect.ValueOf(object), make(chan func())}
	go func() {
		for call := range s.calls {
			call()
		}
	}()
	return s
}

func (s *Service) dispatch(name string, in, out reflect.Value) {
	handler, _ := s.object.Type().MethodByName(name)
	handler.Func.Call([]reflect.Value{s.object, in, out})
}
