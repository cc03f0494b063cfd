// All prints go to the standard output, with the simulated time. Only a crash writes to the standard error.

package runtime

import "unsafe"

var simOutput struct {
	bytes   int64
	midLine bool
}

func simWrite(data unsafe.Pointer, size int32) int32 {
	if simIsCrashing() {
		return write1(2, data, size)
	}
	if size == 0 {
		return 0
	}
	if !simOutput.midLine {
		simWriteTime()
	}
	simOutput.midLine = *(*byte)(add(data, uintptr(size-1))) != '\n'
	simOutput.bytes += int64(size)
	if simOutput.bytes > simMaxOutputBytes {
		simStop("endless-output")
	}
	return write1(1, data, size)
}

func simWriteTime() {
	const zero = "[  0.000000 s] "
	var text [len(zero)]byte
	copy(text[:], zero)
	rest := SimNow() / simMicrosecond
	for i := len(zero) - len("0 s] "); i > 0 && rest > 0; i-- {
		if text[i] != '.' {
			text[i] = '0' + byte(rest%10)
			rest /= 10
		}
	}
	write1(1, noescape(unsafe.Pointer(&text)), int32(len(text)))
}
