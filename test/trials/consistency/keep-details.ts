import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Conclusion } from "./recorded-crowd.ts";

/**
 * Writes down a run that has failed, since no seed repeats the timing of real processes. Each file has one JSON
 * document a line, and all times are of one clock.
 *
 * @returns the folder
 */
export async function keepDetails(
  { history, faults }: Conclusion,
  disturbances: readonly object[],
): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-history-"));
  const ledgers = [...history.ledgers].flatMap(([client, byNode]) =>
    [...byNode].map(([node, rows]) => ({ client, node, rows })),
  );
  for (const [name, items] of Object.entries({ ...history, ledgers, faults, disturbances }))
    await writeFile(join(folder, `${name}.jsonl`), linesOf(items));
  return folder;
}

function* linesOf(items: readonly unknown[]): Generator<string> {
  for (const item of items) yield `${JSON.stringify(item)}\n`;
}
