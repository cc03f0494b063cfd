//go:build go1.25

package runtime

func simGlobalDequeue(*p) *g { return globrunqget() }
