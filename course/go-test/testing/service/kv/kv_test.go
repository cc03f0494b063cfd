package kv

import (
	"fmt"
	"log"
	"math/rand"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"lab/labrpc"
	"lab/models"
)

func TestCorrect(t *testing.T) { startGroup(1) }

func TestOverwrite(t *testing.T) {
	servers := startGroup(1)
	// A server without Raft, whose name also ends in 0.
	network.DeleteServer(serverName(0, 0))
	servers[0].Overwrite(2, Op{Request: Put{"other"}})
}

// Each group has a leader of term 1.
func TestGroups(t *testing.T) {
	startGroup(1)
	startGroup(2)[2].Replicate(Op{}, Op{})
	t.Fatal(fmt.Sprint(rand.Int(), time.Now().UnixNano()))
}

type Clerk struct{}

func (*Clerk) Get() {
	for {
		time.Sleep(time.Second)
	}
}

func TestEndlessRetries(t *testing.T) {
	go new(Clerk).Get()
	<-make(chan bool)
}

func TestFailedClient(t *testing.T) {
	go func() {
		fmt.Print("Fatal: wrong value\n        /src/kv_test.go:1\n")
		t.FailNow()
	}()
	TestEndlessRetries(t)
}

// TestWrongValue fails at 3 s in the way that FATAL names. Raft goes on, and a second failure follows.
func TestWrongValue(t *testing.T) {
	servers := startGroup(1)
	t.Log("started")
	time.AfterFunc(3*time.Second, func() {
		const message = "wanted:\nab\ngot:\nabb\n"
		switch os.Getenv("FATAL") {
		case "testing":
			t.Fatal(message)
		case "log":
			log.Fatal(message)
		}
		fmt.Print("Fatal: ", message, "\n        /src/kv_test.go:1\n")
		t.FailNow()
	})
	time.Sleep(50 * time.Second)
	servers[0].Replicate(Op{}, Op{})
	TestFailedClient(t)
}

func TestLongMessage(t *testing.T) { t.Fatal(strings.Repeat(strings.Repeat("x", 5000)+"end\n", 100)) }

type Store struct{}

func (*Store) Get(_, _ *int) {}

func TestBusyClient(t *testing.T) {
	startGroup(1)
	service := labrpc.MakeService(&Store{})
	end := labrpc.NewEnd("client", func() *labrpc.Service { return service })
	timeOf := func(requests int) time.Duration {
		start := time.Now()
		for i := 0; i < requests; i++ {
			end.Call("Get", new(int), new(int))
		}
		return time.Since(start) / time.Duration(requests)
	}
	first, _, last := timeOf(2000), timeOf(2000), timeOf(100)
	if first > time.Millisecond || last < 25*time.Millisecond || last > 26*time.Millisecond {
		t.Fatal(first, last)
	}
}

func TestEarlyFailure(t *testing.T) { t.Fatal("no value") }

func TestCheckerTimeout(t *testing.T) {
	var expired int32
	time.AfterFunc(time.Second, func() { atomic.StoreInt32(&expired, 1) })
	for atomic.LoadInt32(&expired) == 0 {
		models.Model.Step(0)
	}
}
