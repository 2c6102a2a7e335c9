import { directCaller } from "@quorumbook/server-kit";
import type { NatsServerSpec } from "./server-command.ts";

const ANSWER_MS = 1_500;

/** The fields of `/jsz?streams=true` that are used here. */
interface JetStreamReport {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly { readonly cluster?: { readonly leader?: string } }[];
  }[];
}

/** The leader of the book's stream, according to the first server that answers. */
export async function streamLeader(
  servers: readonly Pick<NatsServerSpec, "host" | "monitorPort">[],
): Promise<string | undefined> {
  for (const { host, monitorPort } of servers) {
    try {
      const url = `http://${host}:${monitorPort}/jsz?streams=true`;
      const report = (await directCaller.json(url, { timeoutMs: ANSWER_MS })).answer as JetStreamReport;
      const streams = (report.account_details ?? []).flatMap((account) => account.stream_detail ?? []);
      const leader = streams[0]?.cluster?.leader;
      if (leader !== undefined && leader !== "") return leader;
    } catch {
      // This server is down or starting. Ask the next one.
      continue;
    }
  }
  return undefined;
}
