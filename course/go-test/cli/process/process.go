//go:build go1.24

// Package process stands in for os/exec and net in the tester of 2026, which starts each server as a process.
// Here a process is a group of goroutines, so one seed schedules all servers.
// The runtime switches goroutines only where they block or lock, so this package needs no mutex.
package process

import (
	"io"
	"path"
	"runtime"
	"time"
)

// A real process is not listening yet when the tester first dials it, so the tester's retry staggers the servers.
const startDelay = 5 * time.Millisecond

// Main is the server's main function.
var Main func()

// Register adds a program to Main. The first program also runs under any unknown name.
func Register(name string, main func()) {
	others := Main
	Main = func() {
		if others == nil || path.Base(Args()[0]) == name {
			main()
		} else {
			others()
		}
	}
}

// Indexed by process id. The first is the tester.
var processes = []*Process{{}}

// Cmd is the part of exec.Cmd that the tester uses.
type Cmd struct {
	Stdout, Stderr io.Writer
	Process        *Process
}

// Process is one incarnation of a server.
type Process struct {
	id      int
	args    []string
	sockets []io.Closer
	exited  chan struct{}
}

// Command prepares a call of Main.
func Command(name string, args ...string) *Cmd {
	process := &Process{id: len(processes), args: append([]string{name}, args...), exited: make(chan struct{})}
	processes = append(processes, process)
	return &Cmd{Process: process}
}

// Start calls Main in the new process.
func (c *Cmd) Start() error {
	go func() {
		runtime.SimSetProcess(c.Process.id)
		time.Sleep(startDelay)
		Main()
		c.Process.Kill()
	}()
	return nil
}

// Wait blocks until the process has ended.
func (c *Cmd) Wait() error {
	<-c.Process.exited
	return nil
}

// Kill stops the goroutines of the process and closes its sockets.
func (p *Process) Kill() error {
	select {
	case <-p.exited:
		return nil
	default:
	}
	runtime.SimKill(p.id)
	for _, socket := range p.sockets {
		socket.Close()
	}
	p.sockets = nil
	close(p.exited)
	return nil
}

// Current returns the caller's process.
func Current() *Process { return processes[runtime.SimProcess()] }

// Args replaces os.Args.
func Args() []string { return Current().args }

// Getwd replaces os.Getwd. The tester panics outside a folder named src.
func Getwd() (string, error) { return "/src", nil }

// Remove replaces os.Remove, since these sockets have no files.
func Remove(string) error { return nil }
