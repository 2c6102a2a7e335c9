// A report of recent days, which a node adds up without a snapshot.
import { setTimeout as sleep } from "node:timers/promises";
import type { RouteAnswer } from "@quorumbook/client";
import { failureOf } from "../online/refused.ts";
import type { Context, Options, Report } from "./report.ts";

/** Progress shows once a report has taken this long. */
const SILENT_MS = 2_000;
const WAIT_MS = 1_000;

type Days = RouteAnswer<"GET /api/admin/reports/days">;

/**
 * Returns undefined where it takes a copy of the book instead: for a report that reads the whole ledger, and if no node
 * answers at once. The cluster may lack a leader or be writing a large result, and the role `operator` may not ask.
 * An API key may not fetch a copy, so it waits for a node.
 */
export async function reportOfNode(options: Options, context: Context): Promise<Report | undefined> {
  const { by, from, to, timeZone, backup, data } = options;
  if (by !== "day" || from === undefined || backup !== undefined || data !== undefined) return undefined;
  const { api, output } = context;
  const isKey = (await api.signIn()).startsWith("qbk_");
  const http = api.client();
  const query = new URLSearchParams({ from, timeZone, consistency: "linearizable" });
  if (to !== undefined) query.set("to", to);
  const began = performance.now();
  for (let [{ index }, tenthSaid] = [options, -1]; ;) {
    if (index !== undefined) query.set("index", String(index));
    const answer = await http.get<Days>(
      `/api/admin/reports/days?${query.toString()}`,
      isKey ? {} : { retries: 0 },
    );
    if (!isKey && (!answer.ok || answer.value.waits)) return undefined;
    if (!answer.ok) throw failureOf(answer.problem);
    const { progress, items, waits, ...report } = answer.value;
    if (progress === 1) return { ...report, items: items.map(({ day, ...row }) => ({ key: day, ...row })) };
    ({ index } = report);
    if (waits) await sleep(WAIT_MS);
    const tenth = Math.floor(10 * progress);
    if (tenth <= tenthSaid || performance.now() - began < SILENT_MS) continue;
    output.progress(`Adding up the ledger: ${10 * tenth} %`);
    tenthSaid = tenth;
  }
}
