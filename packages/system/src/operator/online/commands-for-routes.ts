// A refusal can advise an HTTP request that would work. A terminal needs the command instead.
import type { Problem } from "@quorumbook/client";

const CORRECT = "quorumbook game settle {id} WINNER --reason TEXT";

/** By the refusal's `nextCall`. None ends with a full stop, which would be pasted with the command. */
const COMMANDS: Readonly<Record<string, string>> = {
  close: "Close it first: quorumbook game close {id}",
  closeAndSettle: "It has no result to correct. Settle it: quorumbook game settle {id} WINNER",
  settle: "It has no result to correct. Settle it: quorumbook game settle {id} WINNER",
  resettle: `To correct its result, run ${CORRECT}`,
  undoVoid: `To give it a result after all, run ${CORRECT}`,
  push: "To return all stakes, run quorumbook game settle {id} --push --reason TEXT",
  void: "To return all stakes, run quorumbook game void {id}",
  reschedule:
    "To open it again, give it new times: quorumbook game reschedule {id} --closes-at TIME --reason TEXT",
  openAnother: "To take bets again, open a new game: quorumbook game open QUESTION OUTCOME OUTCOME",
  resumeFixture: "Its fixture keeps it so. Resume that: quorumbook resume REF",
  moveFixture: "Its fixture keeps it so. Give that a new start: quorumbook import FILE",
  // The terminal sets that header itself, and adds its own advice.
  approve: "",
};

export function withCommandsForRoutes(
  detail: string,
  { nextCall, advice, gameId }: Problem["facts"],
): string {
  const command = COMMANDS[String(nextCall)];
  if (command === undefined || typeof advice !== "string") return detail;
  return `${detail.replace(` ${advice}`, "")} ${command.replace("{id}", String(gameId))}`.trimEnd();
}
