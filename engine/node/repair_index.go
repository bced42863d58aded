package main

import (
	"errors"
	"fmt"

	"cosmossdk.io/log"
	cmtconfig "github.com/cometbft/cometbft/config"
	"github.com/cosmos/cosmos-sdk/server"
	"github.com/cosmos/cosmos-sdk/version"
	"github.com/spf13/cobra"

	"mars/engine/node/reindex"
)

const discardedResults = "the node has discarded their results; turn off storage.discard_abci_responses in config.toml " +
	"to keep those of future blocks"

// repairIndexFirst makes the command `start` repair the index before CometBFT opens it.
func repairIndexFirst(start *cobra.Command) {
	run := start.RunE
	start.RunE = func(command *cobra.Command, args []string) error {
		context := server.GetServerContextFromCmd(command)
		if context.Viper.GetBool("with-comet") && !context.Viper.GetBool("grpc-only") {
			repairRecentIndex(context.Config, context.Logger.With(log.ModuleKey, "txindex"))
		}
		return run(command, args)
	}
}

// repairRecentIndex only logs a failure, because a hole in the index must not keep a validator from signing.
func repairRecentIndex(settings *cmtconfig.Config, logger log.Logger) {
	report, err := reindex.Recent(settings)
	if report.Repaired != nil {
		logger.Info("repaired the index", "blocks", report.Repaired.String(), "transactions", report.Txs)
	}
	if report.Lost != nil {
		logger.Error("the index lacks blocks, and "+discardedResults, "blocks", report.Lost.String())
	}
	advice := fmt.Sprintf("stop the node, and run `%s repair-index`", version.AppName)
	if report.CutShort {
		logger.Error(fmt.Sprintf("the index may also lack blocks before the last %d; %s", reindex.MaxRecent, advice))
	}
	switch {
	case err == nil, errors.Is(err, reindex.ErrNoIndex), errors.Is(err, reindex.ErrNoBlocks):
	case errors.Is(err, reindex.ErrInUse):
		logger.Error(err.Error()) // the start is about to fail with a less helpful message
	default:
		logger.Error("the index was not repaired; remove the cause, "+advice, "err", err)
	}
}

func repairIndexCommand() *cobra.Command {
	var from int64
	command := &cobra.Command{
		Use:   "repair-index",
		Short: "Add missing transactions and blocks to a stopped node's index",
		Long: `Compare a stopped node's index with all blocks that the node keeps, and add what is missing. Every start does
this for the most recent blocks.

If a transaction was included more than once, the index gets the result of the copy that took effect. The command
fails if a hole remains. It is safe to interrupt and to repeat. Run it as the user that runs the node.`,
		Args: cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			command.SilenceUsage = true
			report, err := reindex.Since(server.GetServerContextFromCmd(command).Config, from, func(height, last int64) {
				if height%100_000 == 0 {
					command.PrintErrf("reached block %d of %d\n", height, last)
				}
			})
			if errors.Is(err, reindex.ErrInUse) {
				return fmt.Errorf("%w; stop the node first", err)
			}
			printRepair(command, report)
			if report.Lost != nil {
				err = errors.Join(err, fmt.Errorf("the index still lacks blocks %s, because %s", report.Lost, discardedResults))
			}
			return err
		},
	}
	command.Flags().Int64Var(&from, "from", 0, "the first block to check (default: the oldest that the node keeps)")
	return command
}

func printRepair(command *cobra.Command, report reindex.Report) {
	if report.Checked == nil {
		return
	}
	command.Println("blocks checked:", report.Checked)
	if report.Repaired == nil {
		command.Println("blocks repaired: none")
		return
	}
	command.Println("blocks repaired:", report.Repaired)
	command.Println("transactions indexed:", report.Txs)
}
