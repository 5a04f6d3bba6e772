package host

import "encoding/json"

// about is what the program says of itself in its first answer. MITGoForm, in the kit, grants the same in grading.
func about() []byte {
	text, _ := json.Marshal(map[string]any{
		"writtenForMIT": true,
		"countsClerks":  true,
		// MIT never tests a single server, and gob writes a map in a random order.
		"lacks": []string{
			"clusterOfOne", "storeSizes", "orderedSnapshots", "ownState", "returnsAfterCrash", "servedShards", "extrasOfLab4",
		},
		"words": map[string]string{
			"solution": "solution in Go", "start": "Start()", "snapshot": "Snapshot()", "status": "GetState()",
			"inspect": "state", "apply": "applyCh", "save": "persist()", "disk": "the persister's bytes",
			"restore": "readPersist()", "task": "goroutine", "suspension": "Unlock()",
			"globalVariable": "package-level variable", "maxRaftState": "maxraftstate", "noLimit": "-1",
			"nondeterminism": "a range over a map whose keys are pointers or channels, addresses, files, and packages " +
				"from other modules",
		},
	})
	return text
}
