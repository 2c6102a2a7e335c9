// `quorumbook accept-store --discard-missing-entries`. The node decides, and this waits while it watches for another site.
import { setTimeout as sleep } from "node:timers/promises";
import { LOSS_PATH, type LossAnswer } from "@quorumbook/node-server/operations";
import { spanOf } from "@quorumbook/server-kit";
import { askHere } from "../desk/ask-here.ts";
import type { Output } from "../lib/output.ts";
import type { Shell } from "../shell.ts";

/** A busy site writes a heartbeat within this time, so its refusal need not wait for the end of the watch. */
const ASK_MS = 15_000;

export async function acceptLoss(env: Shell["env"], output: Output): Promise<void> {
  const ask = (body: object) =>
    askHere<LossAnswer>(env, LOSS_PATH, body, "the loss may not have been accepted");
  let answer = await ask({});
  const from = answer.bookId;
  while (answer.waitMs !== undefined) {
    if (answer.waitMs >= 1_000)
      output.progress(`watching ${spanOf(answer.waitMs)} for a heartbeat of another site …`);
    await sleep(Math.min(answer.waitMs, ASK_MS));
    answer = await ask({ from });
  }
  output.answer(
    { from, bookId: answer.bookId },
    `book ${from} continues as book ${answer.bookId}, without the missing entries. As after a restore, withdrawals are held\n` +
      "continue with: quorumbook reconcile",
  );
}
