// A book of an earlier release gets the rules that protect money, by an entry that the previous release can apply too.
import { type Book, type RulesChange, SYSTEM, unixMillis } from "@quorumbook/betting-core";
import {
  ADOPTION_REASON,
  lackingRules,
  payoutHoldsOf,
  RulesHistory,
  UPGRADE_DELAY_MS,
} from "@quorumbook/betting-core/internal";
import { setImmediate } from "node:timers/promises";
import type { BookServices } from "../../services/book-services.ts";
import { holdWaitingWithdrawals } from "../payments/holds.ts";

const DAY_MS = 86_400_000;
/** A match that nobody has ended is over after this time. */
const PLAY_MS = 12 * 3_600_000;
const READS_PER_LOOK = 50;

type Parts = Pick<BookServices, "machine" | "gateway" | "log" | "permissions">;

export class RuleAdoption {
  readonly #parts: Parts;
  #history: RulesHistory | undefined;
  #firstLookAt: number | undefined;
  #isInPlayDue = false;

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
    if (this.#isInPlayDue) lines.push("inPlay follows once no match is in play, and within a day.");
    return lines.length === 0 ? [] : ["The upgrade has turned on these rules:", ...lines];
  }

  /** Every node reads what the book has had, and the leader adopts the rest. @returns false if there is more to read */
  async look(): Promise<boolean> {
    const { log, permissions } = this.#parts;
    const history = await this.#read();
    if (history === undefined) return false;
    const { inPlay, ...others } = history.toAdopt();
    const since = Math.min((this.#firstLookAt ??= log.now()), ...history.adopted.map(({ at }) => at));
    this.#isInPlayDue =
      Boolean(inPlay) && log.now() < since + DAY_MS && hasMatchInPlay(history.book, log.now());
    if (log.status().role === "leader" && permissions.allows("jobs"))
      await this.#adopt({ ...others, ...(inPlay && !this.#isInPlayDue && { inPlay }) });
    return true;
  }

  /** The previous release hides a book only by the rule, so a rollback would show this one to strangers. */
  async keepPrivate(): Promise<void> {
    const { machine, log, permissions } = this.#parts;
    if (machine.book.rules().membersOnly !== undefined) return;
    if (log.status().role === "leader" && permissions.allows("jobs"))
      await this.#adopt({ membersOnly: true }, "Whoever may not join may not read, also after a rollback");
  }

  /** A book of the newest version adopts nothing, so what still waits must come before the raise. */
  async finish(): Promise<void> {
    let history = await this.#read();
    while (history === undefined) history = await this.#read();
    await this.#adopt(history.toAdopt());
    this.#isInPlayDue = false;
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

  async #adopt(change: RulesChange, reason = ADOPTION_REASON): Promise<void> {
    const { machine, gateway } = this.#parts;
    if (Object.keys(change).length === 0) return;
    // The book refuses a command that was set aside, so repeating it would only fill the log.
    if (machine.book.freezes().some(({ command }) => command === "setRules")) return;
    const submit = () => gateway.submit({ type: "setRules", actor: SYSTEM, ...change, reason });
    const { outcome } = await (change.payoutsByClaim
      ? holdWaitingWithdrawals(this.#parts, submit)
      : submit());
    if (outcome.status === "rejected")
      throw new Error(`the book refuses the rules that protect money with ${outcome.rejection.code}`);
    await this.#read();
  }
}

function hasMatchInPlay(book: Book, now: number): boolean {
  const [from, to] = [unixMillis(Math.floor(Math.max(0, now - PLAY_MS))), unixMillis(Math.floor(now) + 1)];
  return (["scheduled", "halfTime"] as const).some((state) => {
    const { items, nextCursor } = book.fixtures({ state, from, to, limit: 200 });
    return nextCursor !== null || items.some(({ inPlay, live }) => inPlay && live?.phase !== "ended");
  });
}
