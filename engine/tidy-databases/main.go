// Command tidy-databases prepares the data folder of a stopped node for scripts/bench chain.
//
// Opening a database moves its journal into compressed tables, so that sizes do not depend on the write buffer. The
// genesis is deleted, because CometBFT would keep it in memory; it reads genesis.json instead.
package main

import (
	"errors"
	"log"
	"os"

	dbm "github.com/cosmos/cosmos-db"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: tidy-databases DATA")
	}
	with("state", func(db *dbm.GoLevelDB) error {
		return errors.Join(db.Delete([]byte("genesisDoc")), db.ForceCompact(nil, nil))
	})
	// This also deletes the files that a compaction has left behind.
	for _, name := range []string{"application", "blockstore", "state", "tx_index"} {
		with(name, func(*dbm.GoLevelDB) error { return nil })
	}
}

func with(name string, use func(*dbm.GoLevelDB) error) {
	db, err := dbm.NewGoLevelDB(name, os.Args[1], nil)
	if err == nil {
		err = errors.Join(use(db), db.Close())
	}
	if err != nil {
		log.Fatalf("%s.db: %v", name, err)
	}
}
