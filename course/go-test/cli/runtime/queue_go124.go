//go:build !go1.25

package runtime

func simGlobalDequeue(pp *p) *g { return globrunqget(pp, 1) }
