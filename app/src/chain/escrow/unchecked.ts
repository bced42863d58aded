import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";

const REASONS = {
  unsupported: t("It came over a kind of connection that cannot be checked."),
  unlisted: t("This app knows no node of the chain that it came from."),
  wrong_chain: t("The node listed for the other chain runs a different one."),
  behind: t("The other chain's node is too far behind."),
  ahead: t("This chain's node is too far behind."),
  unanswered: t("The other chain's node gave no usable answer."),
  unanswered_here: t("This chain's node gave no usable answer."),
  slow: t("The nodes took too long."),
};

/** Why there is no verdict on an escrow. The message never quotes a node, which could be anybody's. */
export class Unchecked extends UserError {
  override name = "Unchecked";
  readonly reason: keyof typeof REASONS;

  constructor(reason: keyof typeof REASONS, cause?: unknown) {
    super(REASONS[reason], { cause });
    this.reason = reason;
  }
}

export const failedHere = (cause: unknown): Promise<never> =>
  Promise.reject(new Unchecked("unanswered_here", cause));
export const failedThere = (cause: unknown): Promise<never> =>
  Promise.reject(new Unchecked("unanswered", cause));
