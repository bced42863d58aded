package main

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/reflect/protoreflect"

	"mars/engine/node/consensus"
)

// The last upgrade plan has a file with its rules. A released plan's file never changes.
func frozenFile(plan string) string {
	return filepath.Join("testdata", "plans", plan+".txt")
}

// Without this, deleting the last plan's file would accept any new rule.
func TestReleasedPlansKeepTheirRules(t *testing.T) {
	for plan, checksum := range map[string]string{
		"weights": "efbf2bad97aef02edfd4cb33d138af19371b34cd8286e3a9e9a14ebef5c4d3ef", // 0.20.0
	} {
		found := fmt.Sprintf("%x", sha256.Sum256(must(os.ReadFile(frozenFile(plan)))))
		require.Equal(t, checksum, found, "the plan %s is released, so new rules need a new plan", plan)
	}
}

func TestTheRulesAreThoseOfTheLastPlan(t *testing.T) {
	c := launch(t, ours, "uusdm", "uxms")
	rules := strings.Join(slices.Concat(
		[]string{"# Limits"}, figures(),
		[]string{"", "# The types that the app decodes", c.describeTypes()},
		[]string{"", "# Transactions: name | hash | weight | gas | result | hash of its data and events | app hash"}, c.runFixedTransactions(),
	), "\n") + "\n"

	file := frozenFile(consensus.LastPlan)
	frozen, err := os.ReadFile(file)
	if os.IsNotExist(err) {
		require.NoError(t, os.WriteFile(file, []byte(rules), 0o644))
		t.Fatalf("wrote %s: compare it with the previous plan's, and commit it", file)
	}
	require.NoError(t, err)
	require.Equal(t, string(frozen), rules, "consensus has changed, which needs a new plan (engine/README.md#add-an-upgrade-plan)")
}

// figures reads the rules' constants and tables from their source, so that a new one cannot be missed.
func figures() (lines []string) {
	for _, file := range must(filepath.Glob("consensus/*.go")) {
		ast.Inspect(must(parser.ParseFile(token.NewFileSet(), file, nil, 0)), func(node ast.Node) bool {
			if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) == 1 {
				name := spec.Names[0].Name
				lines = append(lines, literals(strings.ToLower(name[:1])+name[1:], spec.Values[0])...)
			}
			_, isFunction := node.(*ast.FuncDecl)
			return !isFunction
		})
	}
	slices.Sort(lines)
	return lines
}

func literals(name string, value ast.Expr) (lines []string) {
	switch value := value.(type) {
	case *ast.CompositeLit:
		for _, entry := range value.Elts {
			lines = append(lines, literals(name, entry)...)
		}
		return lines
	case *ast.KeyValueExpr:
		return literals(name+" "+types.ExprString(value.Key), value.Value)
	}
	return []string{name + ": " + types.ExprString(value)}
}

// decodedTypes returns every message and field that the types in the app's registry can contain.
func (c *chain) decodedTypes() map[protoreflect.FullName]protoreflect.Descriptor {
	found, registry := map[protoreflect.FullName]protoreflect.Descriptor{}, c.InterfaceRegistry()
	var visit func(protoreflect.MessageDescriptor)
	visit = func(message protoreflect.MessageDescriptor) {
		if message == nil {
			return
		}
		// Neither weights nor Amino signatures would cover the fields of a placeholder.
		require.False(c.t, message.IsPlaceholder(), message.FullName())
		if found[message.FullName()] != nil {
			return
		}
		found[message.FullName()] = message
		for i := range message.Fields().Len() {
			field := message.Fields().Get(i)
			found[field.FullName()] = field
			visit(field.Message())
		}
	}
	for _, kind := range registry.ListAllInterfaces() {
		for _, url := range registry.ListImplementations(kind) {
			visit(must(registry.FindDescriptorByName(protoreflect.FullName(url[1:]))).(protoreflect.MessageDescriptor))
		}
	}
	return found
}

func (c *chain) describeTypes() string {
	found, hash := c.decodedTypes(), sha256.New()
	for _, name := range slices.Sorted(maps.Keys(found)) {
		fmt.Fprintln(hash, name)
		if field, ok := found[name].(protoreflect.FieldDescriptor); ok {
			fmt.Fprintln(hash, field.Number(), field.Cardinality(), field.Kind())
		}
	}
	return fmt.Sprintf("%d messages and fields, with the hash %.8x", len(found), hash.Sum(nil))
}

// bench signs the benchmark's loads for a test.
func (c *chain) bench() *bench {
	return &bench{node: c.node(), t: c.t, now: time.Unix(1_000, 0).UTC(), one: holder, seven: sdk.AccAddress(sevenKeys.Address())}
}

// runFixedTransactions executes one transaction of each load. wasmd's test contract stands in for ours, which can change
// without a plan.
func (c *chain) runFixedTransactions() (lines []string) {
	b := c.bench()
	contract := must(newReflector(b.state(), &b.WasmKeeper, b.one))
	b.contracts = map[string]struct{ Address string }{"usdm": {contract.String()}, "treasury": {contract.String()}}
	b.fund(b.one)
	b.fund(b.seven)
	b.fund(contract)
	for _, l := range slices.Concat(b.accountLoads(), b.contractLoads(), b.ibcLoads(), b.ruleLoads(contract)) {
		lines = append(lines, b.runFixed(l))
	}
	return lines
}

// runFixed executes a load's transaction in a block of its own, and returns its line.
func (b *bench) runFixed(l load) string {
	tx, weight := b.sign(l, 0, 20_000_000), "refused"
	if weighed, err := b.Weigh(tx); err == nil {
		weight = fmt.Sprint(weighed.Total())
	}
	b.now = b.now.Add(time.Millisecond)
	block := must(b.FinalizeBlock(&abci.RequestFinalizeBlock{Height: b.LastBlockHeight() + 1, Time: b.now, Txs: [][]byte{tx}}))
	must(b.Commit())
	result, outcome := block.TxResults[0], "ok"
	if result.IsErr() {
		outcome = fmt.Sprint(result.Codespace, " ", result.Code)
	}
	output := must((&abci.ExecTxResult{Data: result.Data, Events: result.Events}).Marshal())
	return fmt.Sprintf("%s | %.4x | %s | %d | %s | %.4x | %.4x",
		l.name, sha256.Sum256(tx), weight, result.GasUsed, outcome, sha256.Sum256(output), block.AppHash)
}
