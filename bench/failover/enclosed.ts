// The parts of `failover` that harm the network. This program runs in namespaces of its own, and writes its rows to a file.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { onStopRequest } from "../../test/trials/chaos/enclosure.ts";
import { needlessElections } from "./calm.ts";
import { openNetwork } from "./network.ts";
import { silentFailover } from "./silent.ts";

export type EnclosedOrder = { readonly folder: string; readonly against?: string | undefined } & (
  | { readonly part: "calm"; readonly ms: number }
  | { readonly part: "silent"; readonly rounds: number; readonly etcd: string | undefined }
);

const order = JSON.parse(process.argv[2] ?? "") as EnclosedOrder;
onStopRequest(() => process.exit(1));
await openNetwork();
const rows =
  order.part === "calm"
    ? await needlessElections(order.ms, order.folder, order.against)
    : await silentFailover(order);
writeFileSync(join(order.folder, "rows.json"), JSON.stringify(rows));
process.exit();
