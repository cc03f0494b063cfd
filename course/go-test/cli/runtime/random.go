// Each user of random numbers has its own stream, so that one cannot shift another.

package runtime

const (
	simSchedulerStream = iota
	simSelectStream
	simMapStream
	SimMathStream
	SimCryptoStream
	SimFileNameStream
	simStreams
)

var simDraws [simStreams]uint64

// SimRandom returns the next number of a stream.
func SimRandom(stream int) uint64 {
	simDraws[stream]++
	return simRandomAt(stream, simDraws[stream])
}

// simMapRandom is constant during a step, so that printing a map does not change the order of the next one.
//
//go:nosplit
func simMapRandom() uint64 { return simRandomAt(simMapStream, sim.step) }

//go:nosplit
func simRandomAt(stream int, position uint64) uint64 {
	return simMix(simMix(sim.seed*simStreams+uint64(stream)) + position*0x9e3779b97f4a7c15)
}

// simMix is the output function of SplitMix64.
//
//go:nosplit
func simMix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
