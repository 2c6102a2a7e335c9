// One of three processes of the bare path behind HTTP. It parses a bet, syncs it on two of three disks and answers
// with JSON. It has no tokens, keys, rules or book.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { loadUws } from "@quorumbook/node-server";
import { isUwsInstalled } from "@quorumbook/test-support/uws";
import { followBare, leadBare } from "../lib/bare-path.ts";
import { childOptions } from "../lib/child.ts";

export interface BareHttpOptions {
  readonly file: string;
  /** The followers' ports; empty in a follower. */
  readonly followers: readonly number[];
}

const ENTRY_BYTES = 200;

const { file, followers } = childOptions() as BareHttpOptions;

if (followers.length === 0) followBare(file);
else await serve();

/** Takes a request's body, and calls back with the response's once the bet is synced. */
type PlaceBet = (body: Buffer, respond: (placed: string) => void) => void;

async function serve(): Promise<void> {
  const log = await leadBare(file, ENTRY_BYTES, followers);
  let id = 0;
  (isUwsInstalled() ? listenOnUws : listenOnNode)((body, respond) => {
    const bet = JSON.parse(body.toString("utf8")) as object;
    id += 1;
    const placed = { bet: { id, ...bet, status: "open" }, balance: 10_000, seq: id };
    const entry = Buffer.alloc(ENTRY_BYTES);
    entry.write(JSON.stringify(bet));
    log.append(entry, () => respond(JSON.stringify(placed)));
  });
}

function listenOnUws(placeBet: PlaceBet): void {
  const uws = loadUws();
  const app = uws.App();
  app.post("/api/bets", (response) => {
    let gone = false;
    response.onAborted(() => {
      gone = true;
    });
    response.onData((chunk, isLast) => {
      if (!isLast) throw new Error("a bet in two pieces");
      placeBet(Buffer.from(chunk), (placed) => {
        if (gone) return;
        response.cork(() => {
          response.writeStatus("201 Created").writeHeader("content-type", "application/json").end(placed);
        });
      });
    });
  });
  app.listen("127.0.0.1", 0, 0, (socket) => {
    process.send?.(socket === false ? undefined : uws.us_socket_local_port(socket));
  });
}

function listenOnNode(placeBet: PlaceBet): void {
  const server = createServer((request, response) => {
    request.once("data", (body: Buffer) =>
      placeBet(body, (placed) => {
        response.statusCode = 201;
        response.setHeader("content-type", "application/json").end(placed);
      }),
    );
  });
  server.listen(0, "127.0.0.1", () => process.send?.((server.address() as AddressInfo).port));
}
