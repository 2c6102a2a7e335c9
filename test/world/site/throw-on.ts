import { note } from "../runtime/world.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";

/** No random deposit or withdrawal is this large. */
const FIRST_AMOUNT = 9_313;
/** Each bug has an amount of its own. Otherwise it would also strike an old entry, which the same process has applied. */
const nextAmounts = new WeakMap<Site, number>();

/** Gives these machines a bug in the rule for deposits, and lets Cyd meet it. The returned function mends the bug. */
export function throwOn(site: Site, machines: readonly Machine[]): () => void {
  const unlucky = nextAmounts.get(site) ?? FIRST_AMOUNT;
  nextAmounts.set(site, unlucky + 1);
  for (const machine of machines) {
    note(machine.name, "(has a bug in a rule)");
    machine.bug = ({ amount }) => {
      if (amount === unlucky) throw new Error("a bug");
    };
  }
  void site.customers.at(-1)?.client.deposit(unlucky);
  return () => machines.forEach((machine) => (machine.bug = undefined));
}
