// A book from before version 9 gets the rules that protect money, by an ordinary entry on its way there.
import { type Command, SYSTEM } from "@quorumbook/betting-core";
import {
  ADOPTION_REASON,
  lackingRules,
  payoutHoldsOf,
  RulesHistory,
  UPGRADE_DELAY_MS,
} from "@quorumbook/betting-core/internal";
import { setImmediate } from "node:timers/promises";
import { REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import type { BookServices } from "../../services/book-services.ts";
import { holdWaitingWithdrawals } from "../../version-9/hold-by-claim.ts";

const READS_PER_LOOK = 50;

type Parts = Pick<BookServices, "machine" | "log">;

export class RuleAdoption {
  readonly #parts: Parts;
  #history: RulesHistory | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** What has changed in the last week, and what staff must now do. */
  notice(): string[] {
    const since = this.#parts.log.now() - UPGRADE_DELAY_MS;
    const history = this.#history;
    const isOn = (name: string): boolean =>
      !lackingRules(history!.book.rules()).some((off) => off.name === name);
    const lines = (history?.adopted ?? [])
      .filter(({ at, rule }) => at > since && isOn(rule.name))
      .map(({ rule: { name, does, duty } }) => `${name}: ${does}${duty === undefined ? "" : ` ${duty}`}`);
    return lines.length === 0 ? [] : ["The upgrade has turned on these rules:", ...lines];
  }

  /** Every node reads what the book has adopted. @returns false if there is more to read */
  async readOn(): Promise<boolean> {
    return (await this.#read()) !== undefined;
  }

  /** An outdated book takes no request, so these entries go straight into the log. */
  async adopt(): Promise<void> {
    const { machine, log } = this.#parts;
    let history = await this.#read();
    while (history === undefined) history = await this.#read();
    const change = history.toAdopt();
    if (Object.keys(change).length === 0) return;
    // The book refuses a command that was set aside, so repeating it would only fill the log.
    if (machine.book.freezes().some(({ command }) => command === "setRules")) return;
    const submit = async (command: Command) => (await log.submit(command, REQUEST_WAIT_MS)).applied;
    const setRules = () => submit({ type: "setRules", actor: SYSTEM, ...change, reason: ADOPTION_REASON });
    const { outcome } = await (change.payoutsByClaim
      ? holdWaitingWithdrawals(machine, submit, setRules)
      : setRules());
    if (outcome.status === "rejected")
      throw new Error(`the book refuses the rules that protect money with ${outcome.rejection.code}`);
    await this.#read();
  }

  async #read(): Promise<RulesHistory | undefined> {
    const { machine } = this.#parts;
    for (let left = READS_PER_LOOK; left > 0; left--) {
      if (this.#history?.book !== machine.book) this.#history = new RulesHistory(machine.book);
      if (this.#history.readOn()) {
        const claims = this.#history.adopted.find(({ rule }) => rule.name === "payoutsByClaim");
        payoutHoldsOf(machine.book).claimsRequiredFrom = claims?.index ?? 0;
        return this.#history;
      }
      await setImmediate();
    }
    return undefined;
  }
}
