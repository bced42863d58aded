use clap::CommandFactory;
use marsd::tested::Cli;

#[test]
fn tree_is_consistent() {
    Cli::command().debug_assert();
}

#[test]
fn memo_means_note_except_in_an_ibc_transfer() {
    for (command, note) in [("bank send", "42"), ("ibc transfer --channel channel-0", "")] {
        let line = format!("marsd tx {command} bob 1USDM --from alice --memo 42");
        let mut matches = &Cli::command().try_get_matches_from(line.split(' ')).unwrap();
        while let Some((_, inner)) = matches.subcommand() {
            matches = inner;
        }
        assert_eq!(matches.get_one::<String>("note").unwrap(), note, "{command}");
    }
}
