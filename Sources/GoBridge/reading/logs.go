package reading

import "sort"

// findLog looks for a slice in which each command is at the place that Start has returned, with its term.
func (l *Layout) findLog(t *trial) string {
	var known []observation
	for _, o := range joined(t.settled, t.ahead) {
		if len(o.entries) > 0 {
			known = append(known, o)
		}
	}
	if known == nil {
		return ""
	}
	candidates := narrow(t.logLayouts(known[0], *l), known, Layout.holdsEntries)
	if len(candidates) == 0 {
		return "the log: no slice of structs holds each command, and its term, at the index that Start() has returned"
	}
	// Other slices may hold copies, such as what has been applied.
	slices := make([]number, len(candidates))
	for index, candidate := range candidates {
		slices[index] = number{candidate.log, index}
	}
	*l = candidates[named(slices, "^logs?$", "log|entries", "")[0].offset]
	return l.findEnd(t, known)
}

// logLayouts returns the ways in which a slice could hold an observation's first command.
func (t *trial) logLayouts(o observation, base Layout) (layouts []Layout) {
	noOps := 0
	for o.entries[noOps].command == "" {
		noOps++
	}
	for _, hidesNoOps := range []bool{false, true} {
		for _, slice := range t.order {
			for position, element := range o.slices[slice] {
				for _, command := range namesOf(element, o.entries[noOps].command) {
					for _, term := range namesOf(element, o.entries[noOps].term) {
						l := base
						l.log, l.first, l.hidesNoOps = t.paths[slice], 1+noOps-position, hidesNoOps
						l.entryCommand, l.entryTerm = t.paths[slice+"[]"+command], t.paths[slice+"[]"+term]
						// A dummy entry has no term, unlike a leader's no-op.
						if firstTerm, _ := o.slices[slice][0][term].(int); hidesNoOps && firstTerm > 0 {
							l.first = 1
						} else if hidesNoOps {
							l.first = 0
						}
						layouts = append(layouts, l)
					}
				}
			}
		}
	}
	return layouts
}

// namesOf returns the variables that have a value. If the trial saw only term 1, the name must tell a term from an index.
func namesOf(element map[string]any, value any) (names []string) {
	var candidates []number
	for name := range element {
		if element[name] == value {
			candidates = append(candidates, number{path: path{name: name}})
		}
	}
	sort.Slice(candidates, func(i, j int) bool { return candidates[i].name < candidates[j].name })
	for _, n := range append(named(candidates, "term"), candidates...) {
		names = append(names, n.name)
	}
	return names
}

// indexIn returns the place in the log of the command that Start has given a number.
func (l Layout) indexIn(o observation, number int) int {
	if !l.hidesNoOps {
		return number
	}
	for position, element := range o.slices[l.log.name] {
		if element[l.entryCommand.name] == o.entries[number-1].command {
			return position + l.first
		}
	}
	return -1
}

func (l Layout) holdsEntries(o observation) bool { return l.holds(o, 1, l.first) }

// holds says whether the slice has the entries from a number on, if its first element has an index.
func (l Layout) holds(o observation, from, first int) bool {
	elements := o.slices[l.log.name]
	for number := from; number <= len(o.entries); number++ {
		position, e := l.indexIn(o, number)-first, o.entries[number-1]
		if position < 0 || position >= len(elements) {
			return false
		}
		term, _ := elements[position][l.entryTerm.name].(int)
		if e.command == "" && term <= 0 || e.command != "" && (term != e.term || elements[position][l.entryCommand.name] != e.command) {
			return false
		}
	}
	return true
}

// findEnd looks for a field with the last index, if the slice goes on after the last entry.
func (l *Layout) findEnd(t *trial, known []observation) string {
	last := func(o observation) int { return l.indexIn(o, len(o.entries)) }
	ends := named(t.numbers(known, last, 0, -1, 1), "last.*log|log.*(len|size|end|last|count)|^(len|size|tail|end|last(index|idx)?)$")
	for _, o := range known {
		if l.first+o.lengths[l.log.name]-1 == last(o) {
			continue
		}
		if ends != nil && len(t.ahead) > 0 {
			l.end = ends[0]
		} else if !o.followsFault {
			return "the end of the log: " + l.log.name + " goes on after the last entry"
		}
	}
	return ""
}

// findSnapshot looks for the index and the term at which the slice begins after a snapshot.
func (l *Layout) findSnapshot(t *trial) string {
	if !l.log.exists() || len(t.compacted) == 0 {
		return ""
	}
	if len(narrow([]Layout{*l}, t.compacted, Layout.holdsEntries)) > 0 {
		// Snapshot discards nothing yet.
		return ""
	}
	if l.hidesNoOps {
		return "the snapshot's index, because the log has entries that Start() and applyCh do not count"
	}
	gaps := narrow([]int{0, 1}, t.compacted, func(gap int, o observation) bool {
		end := o.snapshot + gap + o.lengths[l.log.name] - 1
		if l.end.exists() {
			value, _ := o.values[l.end.name].(int)
			end = value + l.end.offset
		}
		return l.holds(o, o.snapshot+1, o.snapshot+gap) && end == len(o.entries)
	})
	indexes := t.numbers(t.compacted, func(o observation) int { return o.snapshot }, 0, -1, 1)
	indexes = narrow(indexes, joined(t.fresh, t.settled, t.ahead), func(n number, o observation) bool {
		value, exists := o.values[n.name].(int)
		return !exists || value+n.offset <= 0
	})
	terms := t.numbers(t.compacted, func(o observation) int { return o.entries[o.snapshot-1].term }, 0)
	switch {
	case len(gaps) == 0:
		return "the log after a snapshot: " + l.log.name + " does not hold exactly the entries after it"
	case len(indexes) == 0:
		return "the snapshot's index: no integer field has the index that was passed to Snapshot()"
	case len(terms) == 0:
		return "the snapshot's term: no integer field has the term of the snapshot's last entry"
	}
	l.firstAfterSnapshot = gaps[0]
	l.snapshotIndex, l.snapshotTerm = l.nearestToLog(indexes), l.nearestToLog(terms)
	return ""
}

// nearestToLog prefers a variable that changes together with the slice: one within it, or else beside it. A copy
// elsewhere may describe a snapshot that is not installed yet.
func (l *Layout) nearestToLog(candidates []number) number {
	shared := func(n number) (count int) {
		for count < len(n.steps) && count < len(l.log.steps) && n.steps[count] == l.log.steps[count] {
			count++
		}
		return 10*count - len(n.steps)
	}
	sort.SliceStable(candidates, func(i, j int) bool { return shared(candidates[i]) > shared(candidates[j]) })
	return candidates[0]
}
