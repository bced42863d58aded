// Command clock signs the blocks of a local chain whose time can be moved forward.
//
// The time of a block is the time at which the validators voted for the previous one. So this command signs for
// the only validator, and adds to the time of its votes the seconds in the file `clock` of the chain's folder.
package main

import (
	"log"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	cmtlog "github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/privval"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
)

type signer struct {
	*privval.FilePV
	file string
}

// ahead returns how far the chain is ahead of this computer.
func (s signer) ahead() (time.Duration, error) {
	text, err := os.ReadFile(s.file)
	if os.IsNotExist(err) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	seconds, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 32)
	return time.Duration(seconds) * time.Second, err
}

func (s signer) SignVote(chainID string, vote *cmtproto.Vote) error {
	ahead, err := s.ahead()
	if err != nil {
		return err
	}
	// The time of a chain never goes back.
	if now := time.Now().Add(ahead).Round(0).UTC(); now.After(vote.Timestamp) {
		vote.Timestamp = now
	}
	return s.FilePV.SignVote(chainID, vote)
}

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: clock CHAIN_ID CHAIN_FOLDER SOCKET")
	}
	id, folder, socket := os.Args[1], os.Args[2], os.Args[3]
	node := os.Getppid()
	key := privval.LoadFilePV(
		filepath.Join(folder, "config", "priv_validator_key.json"),
		filepath.Join(folder, "data", "priv_validator_state.json"),
	)
	endpoint := privval.NewSignerDialerEndpoint(cmtlog.NewNopLogger(), privval.DialUnixFn(socket),
		privval.SignerDialerEndpointConnRetries(600), privval.SignerDialerEndpointRetryWaitInterval(100*time.Millisecond))
	server := privval.NewSignerServer(endpoint, id, signer{key, filepath.Join(folder, "clock")})
	if err := server.Start(); err != nil {
		log.Fatal(err)
	}
	for os.Getppid() == node {
		time.Sleep(200 * time.Millisecond)
	}
}
