// One node of a replicated betting service. main.ts starts three of them. By hand, for each of a, b and c:
//
//   node examples/replicated-book/node.ts a data 7400 [--level]
//   curl localhost:7403/bets -d '{"customer":"ann","pick":"home","stakeCents":1000,"key":"first"}'
//
// Raft uses three ports from 7400 on, and HTTP the next three. It has no logins, so it listens on this machine only.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import {
  BookStorageError,
  openReplicatedBookmaker,
  Refusal,
  type SingleOrder,
} from "quorumbook/betting-core";
import { RaftStore } from "quorumbook/raft-store";

const [nodeId = "a", folder = "data", port = "7400", flag] = process.argv.slice(2);
const ids = ["a", "b", "c"];
const members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${Number(port) + at}`]));
const dataDir = `${folder}/${nodeId}`;
const level = flag === "--level" ? new (await import("level")).Level(`${dataDir}-log`) : undefined;
await level?.open();
process.on("disconnect", () => process.exit());

let store!: RaftStore<unknown, unknown>;
const book = await openReplicatedBookmaker({
  log: async (machine) =>
    (store = await RaftStore.open({
      ...machine,
      clusterId: "book",
      nodeId,
      dataDir,
      members,
      begin: "all",
      ...(level && { level }),
    })),
  welcomeCents: 1_000_000,
});
store.on("fatal", () => process.exit(1));

// Every node runs this at every start, and the key makes it one match.
const match = await book.offerMatch({
  key: "derby",
  home: "Arsenal",
  away: "Chelsea",
  odds: { home: 2.8, draw: 2.8, away: 2.8 },
});

createServer((request, response) => {
  const handle = async (): Promise<unknown> => {
    if (request.method === "POST") {
      const order = (await json(request)) as SingleOrder;
      if (order.key === undefined)
        throw new TypeError("A bet needs a key, or its retry would be a second bet.");
      return book.bet({ ...order, match });
    }
    return request.url === "/status" ? store.status() : book.betsOn({ match });
  };
  handle().then(
    (body) => response.end(JSON.stringify(body)),
    (error: Error) => {
      const status = error instanceof Refusal ? 409 : error instanceof BookStorageError ? 503 : 400;
      response.writeHead(status).end(JSON.stringify({ error: error.message }));
    },
  );
}).listen(Number(port) + ids.length + ids.indexOf(nodeId), "127.0.0.1", () => process.send?.("ready"));
