// Ends a run that would not end by itself. No limit uses real time, so a busy machine raises no false alarm.
// course/go-test/cli/outcome.mjs explains these limits to the user.

package runtime

const (
	simMaxTime        = 200 * simSecond
	simMaxOutputBytes = 256 << 20
	simMaxMemoryBytes = 2 << 30
	simMaxStackBytes  = 64 << 20

	// Ticks measure CPU time.
	simTicksPerSecond = 10
	simMaxStepTicks   = 3 * simTicksPerSecond
	simMaxTicks       = 120 * simTicksPerSecond
)

var simLimits struct {
	ticks     int
	step      uint64
	stepTicks int
	exceeded  bool
}

func simStartLimits() {
	maxstacksize = simMaxStackBytes
	var timer itimerval
	timer.it_interval.set_usec(1000_000 / simTicksPerSecond)
	timer.it_value = timer.it_interval
	setitimer(_ITIMER_PROF, &timer, nil)
}

// simTick runs in the signal handler, and reports whether the run must end.
func simTick() bool {
	if simIsCrashing() {
		return false
	}
	if simLimits.step != sim.step || sim.collecting {
		simLimits.step = sim.step
		simLimits.stepTicks = 0
	}
	simLimits.ticks++
	simLimits.stepTicks++
	switch {
	case gcController.mappedReady.Load() > simMaxMemoryBytes:
		simExceed("memory-limit")
	case simLimits.stepTicks > simMaxStepTicks:
		simExceed("endless-loop")
	case simLimits.ticks > simMaxTicks:
		simExceed("cpu-limit")
	}
	return simLimits.exceeded
}

// simStop prints all stacks and exits.
func simStop(limit string) {
	simExceed(limit)
	// Go then prints for how many minutes each goroutine has waited.
	forEachGRace(func(gp *g) { gp.waitsince = gp.sim.lastRun })
	fatal("the simulation was stopped")
}

func simExceed(limit string) {
	simLimits.exceeded = true
	print("limit: ", limit, "\n")
}

func simIsCrashing() bool { return simLimits.exceeded || panicking.Load() != 0 }
