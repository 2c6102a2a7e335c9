// When a feed may act on what its source says. The source must repeat it, and the book's rule may ask for another source
// or a person. Feeds meet in their reports: what one proposes, the next can confirm.
import type { Proposal, Turn } from "./finding.ts";

/** A source's word counts when it has given it twice, this far apart. */
const CONFIRM_MS = 3 * 60_000;
/** Two sources agree on a start if they are no further apart. One may list the plan, and the other the whistle. */
export const SAME_START_MS = 15 * 60_000;

type Said = Pick<Proposal, "kind" | "facts" | "startsAt">;
type ProposedFacts = NonNullable<Proposal["facts"]>;

/** What a source has been saying since when. After a restart, the feed's last proposal has that time. */
export class SteadyReport {
  #held: { readonly text: string; readonly since: number } | undefined;

  /** @returns since when the source has said this without a break */
  since(said: Said, { feed, proposed, now }: Turn): number {
    const text = textOf(said);
    const earlier = proposed.find((one) => one.feed === feed && textOf(one) === text);
    if (this.#held?.text !== text) this.#held = { text, since: earlier ? Date.parse(earlier.since) : now };
    return this.#held.since;
  }

  /** Whether the source has yet to repeat what it says. */
  isFresh(now: number): boolean {
    return this.#held !== undefined && now - this.#held.since < CONFIRM_MS;
  }

  drop(): void {
    this.#held = undefined;
  }
}

/** What the other feeds propose for the fixture. */
export function rivalsOf({ feed, proposed }: Turn, kind: Proposal["kind"]): Turn["proposed"] {
  return proposed.filter((one) => one.feed !== feed && one.kind === kind);
}

/** Those of the proposals that another service makes. Two feeds of one service are one source. */
export function independentOf({ feed }: Turn, proposals: Turn["proposed"]): Turn["proposed"] {
  const serviceOf = (name: string) => name.split(":")[0];
  return proposals.filter((one) => serviceOf(one.feed) !== serviceOf(feed));
}

/** Why the book's rule holds a word back, or undefined. */
export function heldByRule({ rules }: Turn, isSeconded: boolean): string | undefined {
  if (rules.confirmResults === "person") return "a person must confirm it";
  return rules.confirmResults === "twoSources" && !isSeconded
    ? "no second source has confirmed it"
    : undefined;
}

export function trustsOneSource({ rules }: Turn): boolean {
  return (rules.confirmResults ?? "oneSource") === "oneSource";
}

/** Whether two results have the same end. One of them may know more, such as the half-time score. */
export function agree(one: ProposedFacts, other: ProposedFacts | undefined): boolean {
  return (["state", "score", "sets", "order"] as const).every((field) => isSame(one[field], other?.[field]));
}

/** The facts without what only one of two sources says. */
export function sharedBy(facts: ProposedFacts, other: ProposedFacts | undefined): ProposedFacts {
  const fields = Object.entries(facts) as [keyof ProposedFacts, unknown][];
  const shared = fields.filter(([field, value]) => field === "partial" || isSame(value, other?.[field]));
  return { ...Object.fromEntries(shared), state: facts.state };
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** The book gives the fields of facts back in an order of its own. */
function textOf({ kind, facts = { state: "final" }, startsAt }: Said): string {
  return JSON.stringify([
    kind,
    startsAt,
    Object.entries(facts).sort(([one], [other]) => one.localeCompare(other)),
  ]);
}
