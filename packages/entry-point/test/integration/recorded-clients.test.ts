import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { laneOf } from "../../src/outgoing.ts";
import { openPort } from "../support/echo-port.ts";
import { RECORDED_CLIENTS, type RecordedClient, recordedBet } from "../support/recorded-clients.ts";

const BODY = '{"stake":100}';

it.each(Object.keys(RECORDED_CLIENTS) as RecordedClient[])(
  "a bet from %s takes the plain reader and the stream, wherever its body is split",
  async (name) => {
    const read = new Set<string>();
    const { client, seen } = await openPort("plain", (incoming, body, reply) => {
      read.add(`${laneOf(incoming, body as Buffer)} ${String(body)}`);
      reply.send({ status: 201, lines: "content-length: 0\r\n", body: "" });
    });
    const connection = await client();
    const request = recordedBet(name, "token", "key-0001", BODY);
    let sent = 0;
    for (let at = request.indexOf("\r\n\r\n") + 4; at <= request.length; at++, sent++) {
      for (const part of [request.slice(0, at), request.slice(at)]) {
        connection.write(part);
        for (let turn = 0; turn < 5; turn += 1) await nextTurn();
      }
    }
    expect([seen.plain, [...read]]).toEqual([sent, [`bets ${BODY}`]]);
  },
);
