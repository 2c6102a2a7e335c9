// Reads from one node all that `quorumbook close-month` reads: the summary, the journal, the bets and the open bets.
import type { NodeProcess } from "../../packages/node-server/test/integration/support/cluster.ts";
import { type Row, rowOf } from "../lib/report.ts";

interface Counted {
  readonly progress: number;
  readonly close: { readonly index: number };
  readonly items: readonly unknown[];
  readonly nextCursor: string | null;
}

/** @throws if the export has fewer bets than `betsMin` */
export async function closeMonth(node: NodeProcess, at: number, betsMin: number): Promise<Row[]> {
  const [month, began] = [new Date(at).toISOString().slice(0, 7), performance.now()];
  const elapsed = (name: string): Row =>
    rowOf(`big_day.close.${name}`, "s", [(performance.now() - began) / 1_000]);
  // The node counts only during a request, so a pause between two would be measured too.
  const read = async (path: string): Promise<Counted> => {
    for (;;) {
      const { status, body } = await node.read(`/api/admin/months/${month}${path}`, { as: "admin" });
      if (status !== 200) throw new Error(`${path}: ${JSON.stringify(body)}`);
      if (body["progress"] === 1) return body as unknown as Counted;
    }
  };
  const { index } = (await read("?timeZone=UTC")).close;
  const summary = elapsed("summary_s");
  const count = async (list: string, filter = ""): Promise<number> => {
    process.stderr.write(`exporting the month's ${list}${filter}\n`);
    for (let [rows, cursor] = [0, ""]; ;) {
      const { items, nextCursor } = await read(
        `/${list}?timeZone=UTC&index=${index}&limit=2000${filter}${cursor}`,
      );
      rows += items.length;
      if (nextCursor === null) return rows;
      cursor = `&cursor=${nextCursor}`;
    }
  };
  await count("journal");
  const bets = await count("bets");
  if (bets < betsMin) throw new Error(`the export has only ${bets} of at least ${betsMin} bets`);
  await count("bets", "&status=open");
  return [summary, elapsed("took_s")];
}
