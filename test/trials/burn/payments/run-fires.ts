// Shares the seeds among several operators, because a restore spends most of its time watching for the old book.
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreeEntryPort } from "@quorumbook/test-support/entry-port";
import { Operator } from "./operator.ts";

const OPERATORS_MAX = 4;

/** @returns whether all held */
export async function runFires(seeds: readonly number[], say: (line: string) => void): Promise<boolean> {
  const root = await mkdtemp(join(tmpdir(), "quorumbook-fires-"));
  const taken = new Set<number>();
  const take = async (): Promise<number> => {
    const port = await findFreeEntryPort(1);
    if (taken.has(port)) return await take();
    taken.add(port);
    return port;
  };
  const shares = Map.groupBy(seeds, (_, place) => place % OPERATORS_MAX);
  const held = await Promise.all(
    [...shares].map(async ([number, own]) => {
      const home = join(root, `operator-${number + 1}`);
      await mkdir(join(home, "backups"), { recursive: true });
      const ports = [await take(), await take()] as const;
      const cashierPorts = [await take(), await take()] as const;
      const operator = new Operator({ home, seeds: own, ports, cashierPorts, say });
      try {
        return await operator.live();
      } catch (error) {
        for (const fault of [(error as Error).message, ...operator.wrongPayouts()])
          say(`FAULT: operator ${number + 1}: ${fault}`);
        return false;
      } finally {
        await operator.close();
      }
    }),
  );
  if (held.includes(false)) say(`data, logs and backups are kept in ${root}`);
  else await rm(root, { recursive: true, force: true, maxRetries: 5 });
  return !held.includes(false);
}
