// Knows what is really wrong, and holds each answer of `check` to that.
import type { Item } from "@quorumbook/server-kit";
import { count } from "../counters.ts";
import { demand } from "../laws.ts";
import { world } from "../runtime/world.ts";
import type { Machine } from "../site/machine.ts";
import { newsOf } from "../site/news.ts";
import type { Site } from "../site/site.ts";
import { listAt } from "../list/case.ts";

/** An item may outlast its cause by so long. */
const ECHO_SECONDS = 40;
/** The book counts as living if it has taken bets all through this time. */
const LIVING_SECONDS = 12;
/** These steps would cost a living book its bets, or its logins. */
const DRASTIC = /recover --|recover the book|rotate-keys --now/;
const OF_THE_STORE = /store|backup|folder|majority|fire/;

/** An item that matches the first pattern needs a trouble that matches the second. */
const CAUSES: readonly (readonly [RegExp, RegExp])[] = [
  [/^(?:store-gone|another-store|no-sign-of-life) |Repair the backup storage/, OF_THE_STORE],
  [/^disk-(?:full|fails) /, /disk/],
  [/^no-database /, /database|link|setting|disk|pause/],
];

export class Witness {
  readonly #site: Site;
  readonly #troubles: { readonly name: string; until: number }[] = [];
  readonly #noteNews = newsOf("check");

  constructor(site: Site) {
    this.#site = site;
  }

  /** Notes a fault or an act, and returns the function that notes its end. */
  begin(name: string): () => void {
    const trouble = { name, until: Infinity };
    this.#troubles.push(trouble);
    return () => (trouble.until = world.now);
  }

  /** Whether a trouble with such a name has lasted into the last seconds. */
  knows(names: RegExp, seconds = ECHO_SECONDS): boolean {
    return this.#troubles.some(({ name, until }) => names.test(name) && until >= world.now - seconds * 1_000);
  }

  /** Runs `check` there, and returns its problems. */
  async check(machine: Machine): Promise<Item[]> {
    const began = world.now;
    const problems = (await listAt(machine)).filter(({ isProblem }) => isProblem);
    const lives = this.#site.tookBetsSince(began - LIVING_SECONDS * 1_000);
    for (const { kind, text, remedy, details = [] } of problems) {
      const said = [kind, text, remedy, ...details].join(" ");
      const evidence = `${machine.name} says, while the book takes bets: ${said}`;
      this.#noteNews(`${machine.name}: ${text}`);
      if (/is cut off/.test(text)) count("a machine says that it is cut off");
      // The episodes with a rollback resolve it before anybody asks here.
      demand(
        "no false alarm",
        !/^(?:behind-backup|history-forked|node-fenced|accounts-reverted)$/.test(kind),
        `${machine.name} says: ${said}`,
      );
      if (!lives) continue;
      // Without the store, a machine has no way to see that the others go on.
      if (!this.knows(OF_THE_STORE)) {
        demand("no false alarm", !/nobody can bet/i.test(text), evidence);
        demand("harmless advice", !DRASTIC.test(said), evidence);
      }
      for (const [item, cause] of CAUSES)
        demand("no false alarm", !item.test(said) || this.knows(cause), evidence);
    }
    return problems;
  }
}
