// `quorumbook risk`: the limits of the rule `risk`, and the matches that have filled most of theirs.
import type { ExposedFixture } from "@quorumbook/client";
import type { Command } from "commander";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import type { Context, OnDesk } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { withTypedCommands } from "../../lib/typed-command.ts";

const OFF = withTypedCommands(
  `The rule risk is off. Turn it on with: quorumbook rules set '{"risk": {}}' --reason TEXT`,
);

export function riskCommand(program: Command, onDesk: OnDesk): void {
  onDesk(
    program
      .command("risk")
      .description("show the limits by match and person, and the matches that are fullest")
      .option("--limit <count>", "how many matches", readCount, 20),
    showRisk,
  );
}

async function showRisk({ desk, output }: Context, { limit }: { limit: number }): Promise<void> {
  const { risk } = await desk.ask((commands) => commands.rules());
  if (risk === undefined) return output.answer({ risk: null, matches: [] }, OFF);
  const matches = (await scheduled(desk))
    .flatMap(({ id, name, exposure }) => (exposure.risk?.counted ? { id, name, ...exposure.risk } : []))
    .sort((one, other) => other.counted * one.limitNow - one.counted * other.limitNow)
    .slice(0, limit);
  const limits = table([
    ["the house loses on a match", desk.money(risk.matchMax)],
    ["a person wins on a match", desk.money(risk.personMax)],
    ["a person's bets of a day win", desk.money(risk.dayMax)],
    ["an old price still takes", desk.money(risk.smallStake)],
  ]);
  const rows = matches.map((match) => [
    String(match.id),
    match.name,
    ...[match.counted, match.limitNow, match.limit].map((amount) => desk.money(amount)),
  ]);
  const head = ["fixture", "match", "could lose", "its prices take", "limit"];
  output.answer(
    { risk, matches },
    `${limits}\n\n${rows.length > 0 ? table([head, ...rows]) : "No match can lose."}`,
  );
}

/** The matches that have no result, also those in play. */
async function scheduled(desk: Desk): Promise<ExposedFixture[]> {
  const all: ExposedFixture[] = [];
  for (const state of ["scheduled", "halfTime", "postponed"] as const) {
    for (let cursor: string | null | undefined; cursor !== null;) {
      const filter = { state, ...(cursor !== undefined && { cursor }) };
      const page = await desk.ask((commands) => commands.exposedFixtures(filter));
      all.push(...page.items);
      cursor = page.nextCursor;
    }
  }
  return all;
}
