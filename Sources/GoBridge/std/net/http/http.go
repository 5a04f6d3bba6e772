// Package http keeps a solution's server for pprof from opening a port.
package http

import "quorum/sim"

// ListenAndServe takes any handler, so that solutions without net/http need not compile that package.
func ListenAndServe(string, any) error {
	sim.Wait("in http.ListenAndServe")
	return nil
}

// Each server would register its handlers again, which panics.
func Handle(string, any)     {}
func HandleFunc(string, any) {}
