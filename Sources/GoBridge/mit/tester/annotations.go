// Package tester stands in for the network and the annotations of MIT's package tester1. Annotations become lines of
// the reports. The builder adds the solution's own Persister, and whatever else the solution needs from that package.
package tester

import "quorum/sim"

func Annotate(_, summary, details string) {
	sim.Print(func() string { return summary + ": " + details })
}

func AnnotatePointColor(tag, summary, details, _ string)              { Annotate(tag, summary, details) }
func AnnotateInterval(tag string, _ int64, summary, details string)   { Annotate(tag, summary, details) }
func AnnotateIntervalColor(tag string, _ int64, s, details, _ string) { Annotate(tag, s, details) }
func AnnotateContinuous(tag, summary, details string)                 { Annotate(tag, summary, details) }
func AnnotateContinuousColor(tag, summary, details, _ string)         { Annotate(tag, summary, details) }
func AnnotateContinuousEnd(string)                                    {}
func AnnotateInfo(summary, details string)                            { Annotate("", summary, details) }
func AnnotateInfoInterval(_ int64, summary, details string)           { Annotate("", summary, details) }
func GetAnnotateTimestamp() int64                                     { return sim.Peek().UnixNano() }

// These have come in 2026.

func AnnotatePoint(tag, summary, details string)                 { Annotate(tag, summary, details) }
func PostAnnotatorInfoInterval(_ int64, summary, details string) { Annotate("", summary, details) }
func GetAnnotatorTimestamp() int64                               { return GetAnnotateTimestamp() }
