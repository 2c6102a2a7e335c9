// A run as the end of an address, such as `seed=7&nodes=3&acts=300.bet.you.yes.10,380.kill.1`.
import {
  type Act,
  ACTS_MAX,
  ANSWERS,
  BETTORS,
  CUSTOMERS,
  NODE_ACTS,
  RULES,
  type Run,
  RUN_MS_MAX,
  SEED_MAX,
  SIZES,
  STAKE_MAX,
  type TimedAct,
} from "./run.ts";

/** The address describes no run. The message names the part that is wrong. */
export class AddressError extends Error {}

export function addressOf({ seed, size, broken, acts }: Run): string {
  return [
    `seed=${seed}`,
    `nodes=${size}`,
    ...(broken.length > 0 ? [`break=${broken.join(",")}`] : []),
    ...(acts.length > 0
      ? [`acts=${acts.map((act) => [act.at, act.type, ...wordsOf(act)].join(".")).join(",")}`]
      : []),
  ].join("&");
}

function wordsOf(act: Act): (string | number)[] {
  if (act.type === "bet") return [act.customer, act.answer, act.stake, ...(act.via ? [act.via] : [])];
  if (act.type === "repeat") return [act.key];
  return "node" in act ? [act.node] : [act.from, act.to];
}

/** @throws AddressError */
export function runAt(address: string): Run {
  const fields = new URLSearchParams(address.toLowerCase());
  const listOf = (name: string) => (fields.get(name) ?? "").split(",").filter((word) => word !== "");
  const size = oneOf(SIZES, fields.get("nodes") ?? "3", "The number of nodes");
  const acts = listOf("acts");
  if (acts.length > ACTS_MAX) throw new AddressError(`A run is limited to ${ACTS_MAX} actions.`);
  return {
    seed: wholeIn(0, SEED_MAX, fields.get("seed") ?? "1", "The seed"),
    size,
    broken: [...new Set(listOf("break").map((rule) => oneOf(RULES, rule, "A broken rule")))],
    acts: acts.map((act) => actIn(act, size)).toSorted((a, b) => a.at - b.at),
  };
}

function actIn(text: string, size: number): TimedAct {
  const [time, verb, first, second, third, fourth] = text.split(".");
  const at = wholeIn(0, RUN_MS_MAX, time, "The time of an action");
  const type = oneOf(["bet", "repeat", "cut", "mend", ...NODE_ACTS] as const, verb, "An action");
  switch (type) {
    case "bet":
      return {
        at,
        type,
        customer: oneOf(CUSTOMERS, first, "A bettor"),
        answer: oneOf(ANSWERS, second, "An answer"),
        stake: wholeIn(1, STAKE_MAX, third, "A stake"),
        ...(fourth !== undefined && { via: wholeIn(1, size, fourth, "A node") }),
      };
    case "repeat":
      return { at, type, key: wholeIn(1, ACTS_MAX, first, "A bet number") };
    case "cut":
    case "mend": {
      const endOf = (word?: string) => wholeIn(BETTORS, size, word, "The end of a wire");
      return { at, type, from: endOf(first), to: endOf(second) };
    }
    case "kill":
    case "pause":
    case "resume":
    case "restart":
      return { at, type, node: wholeIn(1, size, first, "A node") };
    default:
      return type satisfies never;
  }
}

function oneOf<Word extends string | number>(words: readonly Word[], text = "", what: string): Word {
  const word = words.find((one) => String(one) === text);
  if (word === undefined)
    throw new AddressError(`${what} must be one of ${words.join(", ")}, not ${quoted(text)}.`);
  return word;
}

function wholeIn(least: number, most: number, text = "", what: string): number {
  if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new AddressError(`${what} must be a whole number from ${least} to ${most}, not ${quoted(text)}.`);
}

function quoted(text: string): string {
  return `“${text.slice(0, 20)}”`;
}
