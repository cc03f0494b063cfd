// The build overlay adds the files of this folder to Go's runtime, and patches.json makes Go call them.
// The program then has one thread, so nothing here needs a lock.
//
// This file chooses the next goroutine by the seed, and advances the clock.
// A step lasts from that choice until the goroutine blocks or yields.

package runtime

const (
	simMicrosecond = 1000
	simSecond      = 1000_000 * simMicrosecond
	simDay         = 24 * 3600 * simSecond

	simMaxSwitchTime = 40 * simMicrosecond
	// While goroutines only busy-wait, the clock takes longer strides.
	simBusySwitchTime = 500 * simMicrosecond
	simMinHeapBytes   = 32 << 20
)

var sim struct {
	seed    uint64
	start   int64
	step    uint64
	ready   []guintptr
	killed  map[int]bool
	current guintptr

	collecting     bool
	collectAtBytes uint64
}

// simGoroutine is a field of each goroutine.
type simGoroutine struct {
	process int
	lastRun int64
	// The number of yields since it last blocked.
	yields int
}

// SimSeed returns the seed of this run.
func SimSeed() uint64 { return sim.seed }

// SimNow returns the simulated nanoseconds since the start.
func SimNow() int64 { return faketime - sim.start }

// SimProcess returns the simulated process of this goroutine. The tester's is 0.
func SimProcess() int { return getg().sim.process }

// SimSetProcess moves this goroutine to a process. It never returns if that process was killed.
func SimSetProcess(id int) {
	getg().sim.process = id
	if sim.killed[id] {
		Gosched()
	}
}

// SimKill ensures that no goroutine of a process is scheduled again.
func SimKill(id int) {
	if sim.killed == nil {
		sim.killed = make(map[int]bool)
	}
	sim.killed[id] = true
}

func simInit() {
	for _, digit := range gogetenv("RAFT_SEED") {
		sim.seed = sim.seed*10 + uint64(digit-'0')
	}
	// The day varies because labs seed from the clock. From midnight, package log prints the simulated time.
	faketime = (faketime/simDay + 1 + int64(sim.seed%36500)) * simDay
	sim.start = faketime
	sim.collectAtBytes = simMinHeapBytes
	simStartLimits()
}

// simSpawn is called for each go statement.
func simSpawn(parent, child *g) {
	child.sim = simGoroutine{process: parent.sim.process}
	if !simIsSystem(child) {
		faketime += simMicrosecond
	}
}

// simNext returns the goroutine to run, or nil to be called again after the timers that are due.
//
//go:yeswritebarrierrec
func simNext(pp *p) *g {
	for gp := simDequeue(pp); gp != nil; gp = simDequeue(pp) {
		if simIsSystem(gp) {
			return gp
		}
		sim.ready = append(sim.ready, gp.guintptr())
	}
	if sim.collecting {
		return nil
	}
	// A timer that starts a goroutine advances the clock, so another one may be due already.
	timer := pp.timers.wakeTime()
	if timer != 0 && timer <= faketime {
		return nil
	}
	if mainStarted && gcController.heapLive.Load() > sim.collectAtBytes {
		sim.collecting = true
		go simCollect()
		return nil
	}
	if mainStarted && SimNow() > simMaxTime {
		simStop("time-limit")
	}
	if len(sim.ready) > 0 {
		return simPick(timer)
	}
	if timer == 0 {
		simStop("deadlock")
	}
	faketime = min(timer, sim.start+simMaxTime+1)
	return nil
}

// simPick starts a step, unless it picks a goroutine of a killed process.
func simPick(timer int64) *g {
	simEndStep()
	elapsed := 1 + int64(SimRandom(simSchedulerStream)%simMaxSwitchTime)
	if simAllBusyWait() {
		elapsed += simBusySwitchTime
		if timer != 0 {
			elapsed = min(elapsed, timer-faketime)
		}
	}
	index := SimRandom(simSchedulerStream) % uint64(len(sim.ready))
	gp := sim.ready[index].ptr()
	last := len(sim.ready) - 1
	sim.ready[index] = sim.ready[last]
	sim.ready = sim.ready[:last]
	if sim.killed[gp.sim.process] {
		return nil
	}
	faketime += elapsed
	sim.step++
	sim.current.set(gp)
	gp.sim.lastRun = faketime
	return gp
}

// simDequeue takes a goroutine from Go's own run queues.
func simDequeue(pp *p) *g {
	gp, _ := runqget(pp)
	if gp == nil && !sched.runq.empty() {
		lock(&sched.lock)
		gp = simGlobalDequeue(pp)
		unlock(&sched.lock)
	}
	return gp
}

// System goroutines run first, and use neither time nor random numbers.
func simIsSystem(gp *g) bool {
	return sim.collecting || !mainStarted || isSystemGoroutine(gp, false)
}

// simCollect runs between two steps, so that allocations cannot change the schedule.
func simCollect() {
	GC()
	sim.collectAtBytes = simMinHeapBytes + 2*gcController.heapLive.Load() + gcController.lastStackScan.Load()
	sim.collecting = false
}
