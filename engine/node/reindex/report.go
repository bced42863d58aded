package reindex

import (
	"fmt"
	"strings"
)

// Report says what a repair has done.
type Report struct {
	Checked  Heights
	Repaired Heights
	Txs      int     // how many transactions it has indexed
	Lost     Heights // still incomplete, because the node has discarded their results
	CutShort bool    // the holes may go on beyond MaxRecent
}

// Heights lists blocks as ascending ranges, so that millions in a row take one entry.
type Heights []struct{ first, last int64 }

func (h *Heights) add(height int64) {
	if n := len(*h); n > 0 && (*h)[n-1].last == height-1 {
		(*h)[n-1].last = height
	} else {
		*h = append(*h, Heights{{height, height}}...)
	}
}

// String gives a text such as "3, 7-9".
func (h Heights) String() string {
	ranges := make([]string, len(h))
	for i, r := range h {
		ranges[i] = fmt.Sprint(r.first)
		if r.last > r.first {
			ranges[i] += fmt.Sprint("-", r.last)
		}
	}
	return strings.Join(ranges, ", ")
}
