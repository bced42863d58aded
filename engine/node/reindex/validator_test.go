//go:build nightly

package reindex

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	rpchttp "github.com/cometbft/cometbft/rpc/client/http"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	"github.com/cosmos/cosmos-sdk/crypto/keys/secp256k1"
	sdk "github.com/cosmos/cosmos-sdk/types"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

const (
	chainID = "restarts-1"
	senders = 4
	// hang is far longer than any step takes.
	hang = 5 * time.Minute
)

// validator runs the binary of engine/build, or the one in MARS_NODE, as the only node of a new chain.
type validator struct {
	t    *testing.T
	home string
	rpc  *rpchttp.HTTP
	log  strings.Builder // of all runs that have ended
}

func newValidator(t *testing.T) *validator {
	// The path of t.TempDir is too long for a socket.
	v := &validator{t: t, home: must(os.MkdirTemp("", "restarts"))}
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(v.home)) })
	v.rpc = must(rpchttp.New(v.socket(), "/websocket"))

	v.run("init", "only", "--chain-id", chainID)
	// In this order, a sender's number is also its account's.
	for sender := range senders {
		v.run("genesis", "add-genesis-account", address(sender), "1000000000000uxms")
	}
	v.run("keys", "add", "operator", "--keyring-backend", "test")
	v.run("genesis", "add-genesis-account", "operator", "1000000000uxms", "--keyring-backend", "test")
	v.run("genesis", "gentx", "operator", "1000000000uxms", "--chain-id", chainID, "--ip", "127.0.0.1", "--keyring-backend", "test")
	v.run("genesis", "collect-gentxs")
	v.run("config", "set", "config", "consensus.timeout_commit", "300ms", "--skip-validate")
	return v
}

func (v *validator) socket() string {
	return "unix://" + v.home + "/rpc"
}

func (v *validator) command(args ...string) *exec.Cmd {
	return exec.Command(cmp.Or(os.Getenv("MARS_NODE"), "../../bin/marschaind"), append(args, "--home", v.home)...)
}

func (v *validator) run(args ...string) string {
	output, err := v.command(args...).CombinedOutput()
	require.NoError(v.t, err, "%s", output)
	return string(output)
}

// process is one run of the node.
type process struct {
	*validator
	node  *exec.Cmd
	lines chan string
}

func (v *validator) start() *process {
	// A killed node leaves its socket behind.
	require.NoError(v.t, os.RemoveAll(v.home+"/rpc"))
	node := v.command("start", "--rpc.laddr", v.socket(), "--p2p.laddr", "tcp://127.0.0.1:0", "--rpc.pprof_laddr", "",
		"--grpc.enable=false", "--log_no_color")
	output := must(node.StdoutPipe())
	node.Stderr = node.Stdout
	require.NoError(v.t, node.Start())
	v.t.Cleanup(func() { _ = node.Process.Kill() }) // fails if it has ended

	// The buffer keeps the node from waiting for the test.
	p := &process{v, node, make(chan string, 100_000)}
	go func() {
		defer close(p.lines)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			p.lines <- lines.Text()
		}
	}()
	return p
}

// read follows the log until a line matches, or until the node ends.
func (p *process) read(what string, matches func(line string) bool) (found bool) {
	for limit := time.After(hang); ; {
		select {
		case line, isRunning := <-p.lines:
			if !isRunning {
				return false
			}
			fmt.Fprintln(&p.log, line)
			if matches(line) {
				return true
			}
		case <-limit:
			p.t.Fatalf("waited %s for %s:\n%s", hang, what, &p.log)
		}
	}
}

func (p *process) await(what string, matches func(line string) bool) {
	if !p.read(what, matches) {
		p.t.Fatalf("the node ended before %s:\n%s", what, &p.log)
	}
}

func (p *process) awaitText(text string) {
	p.await(strconv.Quote(text), func(line string) bool { return strings.Contains(line, text) })
}

func (p *process) stop(signal syscall.Signal) {
	require.NoError(p.t, p.node.Process.Signal(signal))
	p.read("the node's end", func(string) bool { return false })
	_ = p.node.Wait() // reports the signal
}

var expectedSequence = regexp.MustCompile(`account sequence mismatch, expected (\d+)`)

// load offers the node 40 payments a second, across its restarts, until end is called.
func (v *validator) load() (end func()) {
	ctx, cancel := context.WithCancel(v.t.Context())
	var running sync.WaitGroup
	for sender := range senders {
		running.Go(func() {
			var sequence uint64
			for pace := time.Tick(100 * time.Millisecond); ctx.Err() == nil; <-pace {
				answer, err := v.rpc.BroadcastTxSync(ctx, payment(sender, sequence))
				if err != nil {
					continue // the node is down
				}
				if answer.Code == 0 {
					sequence++
				} else if expected := expectedSequence.FindStringSubmatch(answer.Log); expected != nil {
					sequence = must(strconv.ParseUint(expected[1], 10, 64))
				}
			}
		})
	}
	return func() { cancel(); running.Wait() }
}

func key(sender int) *secp256k1.PrivKey {
	return secp256k1.GenPrivKeyFromSecret([]byte{byte(sender)})
}

func address(sender int) string {
	return sdk.MustBech32ifyAddressBytes("mars", key(sender).PubKey().Address())
}

// payment has many outputs, so that indexing it takes a while.
func payment(sender int, sequence uint64) []byte {
	const outputs, gas = 20, 1_000_000
	xms := func(amount int64) sdk.Coins { return sdk.Coins{sdk.NewInt64Coin("uxms", amount)} }
	body := txtypes.TxBody{
		// The node's cache would reject the same bytes, if it has once seen them out of sequence.
		Memo: time.Now().Format(time.RFC3339Nano),
		Messages: []*codectypes.Any{must(codectypes.NewAnyWithValue(&banktypes.MsgMultiSend{
			Inputs:  []banktypes.Input{{Address: address(sender), Coins: xms(outputs)}},
			Outputs: slices.Repeat([]banktypes.Output{{Address: address(0), Coins: xms(1)}}, outputs),
		}))},
	}
	auth := txtypes.AuthInfo{
		Fee: &txtypes.Fee{Amount: xms(gas), GasLimit: gas},
		SignerInfos: []*txtypes.SignerInfo{{
			PublicKey: must(codectypes.NewAnyWithValue(key(sender).PubKey())),
			ModeInfo:  &txtypes.ModeInfo{Sum: &txtypes.ModeInfo_Single_{Single: &txtypes.ModeInfo_Single{Mode: signing.SignMode_SIGN_MODE_DIRECT}}},
			Sequence:  sequence,
		}},
	}
	doc := txtypes.SignDoc{BodyBytes: must(body.Marshal()), AuthInfoBytes: must(auth.Marshal()), ChainId: chainID, AccountNumber: uint64(sender)}
	signature := must(key(sender).Sign(must(doc.Marshal())))
	return must((&txtypes.TxRaw{BodyBytes: doc.BodyBytes, AuthInfoBytes: doc.AuthInfoBytes, Signatures: [][]byte{signature}}).Marshal())
}
