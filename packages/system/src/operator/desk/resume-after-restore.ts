// `quorumbook resume --after-restore` reopens what the restore itself has suspended, and nothing else.
import { AFTER_RESTORE } from "@quorumbook/betting-core/internal";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { Refused } from "../online/refused.ts";
import type { Context } from "./desk-command.ts";

export async function resumeAfterRestore({ desk, output }: Pick<Context, "desk" | "output">): Promise<void> {
  await refuseUnderStop(desk);
  const suspended = await desk.list((commands, cursor) => commands.games({ status: "suspended", cursor }));
  const games = suspended
    .filter(({ fixtureId, reason }) => !fixtureId && reason === AFTER_RESTORE)
    .map(({ id }) => id);
  // A market may show a reason of its own, so only its fixture says who has suspended it last.
  const fixtures: number[] = [];
  for (const id of new Set(suspended.flatMap(({ fixtureId }) => fixtureId ?? []))) {
    const { suspension } = await desk.ask((commands) => commands.fixture(id));
    if (suspension?.reason === AFTER_RESTORE) fixtures.push(id);
  }
  for (const id of fixtures)
    await desk.ask((commands, key) =>
      commands.call("POST /api/fixtures/:id/resume", { params: { id }, body: {} }, key),
    );
  for (const id of games)
    await desk.ask((commands, key) =>
      commands.call("POST /api/games/:id/resume", { params: { id }, body: {} }, key),
    );
  output.answer({ fixtures, games }, `Resumed fixtures: ${fixtures.length}. Resumed games: ${games.length}.`);
}

/** Each resumption would count as a person's exception from the stop, and the last one would end it. */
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
