// Command tidy-databases prepares the data folder of a stopped node for scripts/bench chain.
//
// Opening a database moves its journal into compressed tables, so that sizes do not depend on the write buffer. It also
// deletes the files that a compaction has left behind.
package main

import (
	"log"
	"os"

	dbm "github.com/cosmos/cosmos-db"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: tidy-databases DATA")
	}
	for _, name := range []string{"application", "blockstore", "state", "tx_index"} {
		db, err := dbm.NewGoLevelDB(name, os.Args[1], nil)
		if err == nil {
			err = db.Close()
		}
		if err != nil {
			log.Fatalf("%s.db: %v", name, err)
		}
	}
}
