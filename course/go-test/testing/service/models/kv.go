// Package models stands in for the model of the linearizability checker.
package models

var Model = struct{ Step func(state int) bool }{
	Step: func(state int) bool {
		return state < 0
	},
}
