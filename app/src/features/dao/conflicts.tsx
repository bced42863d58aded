import { allProposals } from "mars-sdk";
import { Fragment } from "preact/compat";
import { Link } from "wouter-preact";

import { rich } from "../../i18n";
import { parameterAt } from "../../proposal/parameters";
import { undone } from "../../proposal/params";
import { isOpen, proposalQuery } from "../../proposal/proposal";
import { changesOf, executedBy, type Reading } from "../../proposal/read";
import { useAnswer, useAnswers, useApp } from "../../state/hooks";
import { useCurrentParams, useReader } from "./use-reading";

/** A draft has no number. */
type Props = { readings: Reading[]; proposal?: number };

/** Warns where this proposal would undo another open one, or be undone by it. */
export function Conflicts(props: Props) {
  const contracts = new Set(
    props.readings.flatMap(executedBy).flatMap(({ change }) => change?.contract ?? []),
  );
  return [...contracts].map((contract) => <InContract key={contract} contract={contract} {...props} />);
}

const list = (contract: string, names: string[]) =>
  [
    ...new Set(names.map((name) => parameterAt(contract, ["params", ...name.split(".")])?.label ?? name)),
  ].join(", ");

function InContract({ contract, readings, proposal }: Props & { contract: string }) {
  const { network } = useApp();
  const read = useReader();
  const now = useCurrentParams(contract);
  const open = useAnswer(allProposals(network)).value?.proposals.filter(isOpen) ?? [];
  const others = useAnswers(open.map((each) => proposalQuery(network, each.proposal)));
  const ours = changesOf(readings, contract);
  return others.map(({ value: other }) => {
    if (now === undefined || other === undefined || other.proposal === proposal) return null;
    const theirs = changesOf(other.messages.map(read), contract);
    const [undoes, loses] = [undone(now, theirs, ours), undone(now, ours, theirs)];
    const href = `/dao/${other.proposal}`;
    return (
      <Fragment key={other.proposal}>
        {undoes.length > 0 && (
          <p className="note bad">
            {rich(
              "<b>This would undo <link>proposal {proposal}</link> if executed after it.</b> It replaces all parameters of the {contract} contract, including {parameters}.",
              {
                link: <Link href={href} />,
                proposal: other.proposal,
                contract,
                parameters: list(contract, undoes),
              },
            )}
          </p>
        )}
        {loses.length > 0 && (
          <p className="note bad">
            {rich(
              "<b>This would be undone by <link>proposal {proposal}</link> if that is executed later.</b> It replaces all parameters of the {contract} contract, including {parameters}.",
              {
                link: <Link href={href} />,
                proposal: other.proposal,
                contract,
                parameters: list(contract, loses),
              },
            )}
          </p>
        )}
      </Fragment>
    );
  });
}
