// What `start`, `status`, `check` and the log say about the next upgrade of the book's version.
import { minuteOf } from "@quorumbook/server-kit";

export interface Obstacle {
  readonly nodeId: string;
  readonly is: "absent" | "halted" | "older" | "unheard" | "without-auth";
}

const WORDS: Readonly<Record<Obstacle["is"], (nodeId: string) => string>> = {
  absent: (nodeId) => `${nodeId} does not respond`,
  halted: (nodeId) => `${nodeId} is halted`,
  older: (nodeId) => `${nodeId} runs an older release`,
  unheard: (nodeId) => `${nodeId} has not reported its release`,
  "without-auth": (nodeId) => `an auth server of ${nodeId} runs an older release or does not respond`,
};

export function listed(obstacles: readonly Obstacle[]): string {
  return new Intl.ListFormat("en").format(obstacles.map(({ nodeId, is }) => WORDS[is](nodeId)));
}

export function weekText(from: number, to: number, dueAt: number | undefined, waits: string): string {
  const state = `The book is at version ${from}, which the previous release runs too.`;
  if (dueAt === undefined)
    return `${state} It goes to version ${to} seven days after all nodes and auth servers run this release${waits && `, but ${waits}`}.`;
  const plan = `It goes to version ${to} at ${minuteOf(dueAt)}, and after that you cannot go back.`;
  return `${state} ${plan}${waits && ` That step waits as long as ${waits}.`}`;
}

export function outdatedText(from: number, to: number, waits: string): string {
  const state = `The book is at version ${from}, and this release serves it only from version ${to} on.`;
  return `${state} It upgrades the book once all members run this release${waits && `, but ${waits}`}.`;
}

export function outdatedRemedy(to: number, obstacles: readonly Obstacle[]): string {
  const first = (state: Obstacle["is"]) => obstacles.find(({ is }) => is === state)?.nodeId;
  const [absent, halted] = [first("absent"), first("halted")];
  if (absent !== undefined)
    return `Start ${absent} with this release. If it is lost, run quorumbook members remove ${absent} instead.`;
  if (first("older") !== undefined)
    return `Stop all machines, install this release on each, and start them. To keep taking bets instead, run: quorumbook raise-version ${to}`;
  if (halted !== undefined) return `Do what quorumbook check says about ${halted}.`;
  return `That takes a few seconds. If it takes longer, run: quorumbook raise-version ${to}`;
}
