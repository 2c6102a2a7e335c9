// `quorumbook resume --after-restore` reopens what the restore itself has suspended, and nothing else.
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { Refused } from "../online/refused.ts";
import type { Context } from "./desk-command.ts";

export async function resumeAfterRestore({ desk, output }: Pick<Context, "desk" | "output">): Promise<void> {
  await refuseUnderStop(desk);
  const stops = await desk.list((commands, cursor) =>
    commands.call("GET /api/admin/stops", { query: { cause: "restore", ...(cursor && { cursor }) } }),
  );
  const fixtures = [...new Set(stops.flatMap(({ fixtureId }) => fixtureId ?? []))];
  const games = stops.flatMap(({ fixtureId, gameIds }) => (fixtureId === undefined ? gameIds : []));
  const body = { afterRestore: true } as const;
  const resumed = { fixtures: [] as number[], games: [] as number[] };
  for (const id of fixtures) {
    const { suspension } = await desk.ask((commands, key) =>
      commands.call("POST /api/fixtures/:id/resume", { params: { id }, body }, key),
    );
    if (suspension === undefined) resumed.fixtures.push(id);
  }
  for (const id of games) {
    const { stops: left = [] } = await desk.ask((commands, key) =>
      commands.call("POST /api/games/:id/resume", { params: { id }, body }, key),
    );
    if (left.every(({ cause }) => cause === "oldPrices")) resumed.games.push(id);
  }
  const kept = fixtures.length + games.length - resumed.fixtures.length - resumed.games.length;
  output.answer(
    resumed,
    `Resumed fixtures: ${resumed.fixtures.length}. Resumed games: ${resumed.games.length}.` +
      (kept === 0 ? "" : ` Still suspended for another reason: ${kept}.`),
  );
}

/** Nothing would open, and the operator would not know why. */
async function refuseUnderStop(desk: Context["desk"]): Promise<void> {
  const inbox = await desk
    .ask((commands) => commands.call("GET /api/admin/inbox", { query: {} }))
    .catch((error: unknown) => {
      // An API key may have no inbox. Under the stop, the node itself refuses its resumptions.
      if (!(error instanceof Refused) || error.status !== 403) throw error;
    });
  if (inbox?.emergencyStop !== undefined)
    throw new CommandError(
      "the emergency stop stands, so nothing was resumed. Once its reason is gone, end it with quorumbook resume --all, and run this again",
      exitCodes.incomplete,
    );
}
