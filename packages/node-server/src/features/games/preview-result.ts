// What settling a game, or settling it again, would pay.
import { gameId } from "@quorumbook/betting-core";
import { setImmediate } from "node:timers/promises";
import { verdict } from "../../commands/verdict.ts";
import type { VerdictRequest } from "../../contract/requests.ts";
import { refused } from "../../http/route-steps.ts";
import type { Call } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { unchanged } from "../../views/unchanged.ts";

/** A preview looks at so many bets in one turn of the loop, which takes less than a millisecond. */
const PREVIEW_BETS = 20_000;

export async function previewResult(
  services: Services,
  { deadline }: Call,
  type: "settleGame" | "resettleGame",
  { params, body }: { readonly params: { readonly id: number }; readonly body: VerdictRequest },
) {
  const { machine, gateway } = services;
  const [id, result] = [gameId(params.id), verdict(body)];
  if (result.grades !== undefined) gateway.requireVersion(2);
  // A preview reads each bet of the game, which would take long in files.
  await services.archiveAccess.recall({ gameId: id }, deadline);
  // Winners are counted in slices. The answer still shows the book at one index.
  while (!machine.book.prepareSettlePreview(id, result, PREVIEW_BETS)) await setImmediate();
  const view = machine.book.previewResult(type, id, result);
  if ("code" in view) throw refused(view);
  return unchanged(view);
}
