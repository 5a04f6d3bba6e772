package host

import (
	"bytes"
	"fmt"

	"quorum/node"
)

// Save sends only what is new, because a solution saves its whole log for each entry.
func (s *server) Save(disk node.Disk) {
	hasSameSnapshot := bytes.Equal(disk.Snapshot, s.disk.Snapshot)
	s.hasSaved = true
	s.out.begin("save")
	if place, start, count := commonPart(s.disk.State, disk.State); count > 0 {
		rest := append(disk.State[:place:place], disk.State[place+count:]...)
		s.out.base64("bytes", rest).json("keeps", []byte(fmt.Sprintf("[%d,%d,%d]", place, start, start+count)))
	} else {
		s.out.base64("bytes", disk.State)
	}
	if !hasSameSnapshot {
		s.out.base64("snapshotBytes", disk.Snapshot)
		s.disk.Snapshot = append([]byte(nil), disk.Snapshot...)
	}
	s.out.end()
	s.disk.State = append(s.disk.State[:0], disk.State...)
}

// commonPart finds bytes in the middle of a save that the previous one had too. They may have moved a little, because
// gob writes lengths before them.
func commonPart(previous, next []byte) (place, start, count int) {
	const block int = 32
	middle := len(previous) / 2
	if len(next) < len(previous) {
		middle = len(next) / 2
	}
	if middle < 2*block {
		return 0, 0, 0
	}
	for _, shift := range []int{0, 1, 2, 3, 4, -1, -2, -3, -4} {
		isEqual := func(at, size int) bool {
			return at >= 0 && at+shift >= 0 && at+size <= len(previous) && at+shift+size <= len(next) &&
				bytes.Equal(previous[at:at+size], next[at+shift:at+shift+size])
		}
		if !isEqual(middle, block) {
			continue
		}
		start, end := middle, middle
		for _, size := range []int{32 * block, block} {
			for isEqual(start-size, size) {
				start -= size
			}
			for isEqual(end, size) {
				end += size
			}
		}
		return start + shift, start, end - start
	}
	return 0, 0, 0
}
