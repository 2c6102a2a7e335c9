// All requests of the OpenAPI document and all messages of the socket, in random order and with edge values. A new route
// or message is covered without a line here.
import { deepStrictEqual } from "node:assert";
import {
  type Book,
  checkBook,
  decodeLogged,
  encodeCommand,
  logIndex,
  restoreBook,
} from "@quorumbook/betting-core";
import { assertNo } from "@quorumbook/test-support";
import { Validator } from "@seriousme/openapi-schema-validator";
import { expect, it } from "vitest";
import { budget } from "../../../../betting-core/test/support/budget.ts";
import { Random } from "../../../../betting-core/test/support/random.ts";
import { CLIENT_MESSAGES } from "../../../src/socket/socket-messages.ts";
import { assertDescribed } from "../../support/described.ts";
import { HOUR, MatchDay } from "../../support/match-day.ts";
import { startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { randomValue, type Schema, type Sense } from "../../support/random-value.ts";
import { SocketClient } from "../support/socket-client.ts";

interface Operation {
  readonly parameters?: readonly { name: string; in: string; required?: boolean; schema: Schema }[];
  readonly requestBody?: { content: Record<string, { schema: Schema } | undefined> };
}

const STEPS = 1_200;
const USERS = ["ann", "bob"];
const SEEDS = Array.from({ length: budget(3, 200, 2) }, (_, at) => at + 1);

it.each(SEEDS)("no answer is a 500, and a restored replica agrees (seed %i)", async (seed) => {
  const random = new Random(seed);
  // Injected requests would miss the short way.
  const node = await startMemoryNode({ rules: {}, bankroll: 1e11, throughSocket: true });
  const day = new MatchDay(node);
  const replica = await Replica.of(node);
  const sense = senseOf(random, node);
  const validator = new Validator();
  await validator.validate((await node.get("/api/openapi.json")).body);
  const paths = validator.resolveRefs()["paths"] as Record<string, Record<string, Operation>>;
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method: method.toUpperCase(), operation })),
  );
  const bets = routes.filter(({ path, method }) => path === "/api/bets" && method === "POST");
  const succeeded = new Set<unknown>();
  for (let step = 0; step < STEPS; step++) {
    if (step % 100 === 0) {
      await day.admin("POST", "/api/fixtures", {
        fixtures: [day.match({ startsAt: day.time(1_000), inPlay: true })],
      });
      await talk(random, node, sense);
    }
    const route = random.pick(random.below(8) === 0 ? bets : routes);
    const { method, operation } = route;
    const url = urlOf(random, route.path, operation, sense);
    const schema = operation.requestBody?.content["application/json"]?.schema;
    const body = schema && randomValue(random, schema, sense);
    const key = `key-${String(random.below(3_000)).padStart(8, "0")}`;
    let answer = await node.call(method, url, { as: random.pick(USERS), key, body });
    if (answer.status === 403) answer = await node.call(method, url, { as: "admin", key, body });
    expect(answer.status, `${method} ${url} ${JSON.stringify(body)}: ${answer.text}`).toBeLessThan(500);
    if (answer.status >= 400) assertDescribed(answer.body["code"], answer.body);
    if (answer.status < 300) succeeded.add(route);
    if (random.below(30) === 0) await day.pass(random.pick([5_000, 5_000, HOUR]));
    if (random.below(100) === 0) await replica.restore();
    replica.follow();
  }
  assertNo("lost or doubled write", () => checkBook(node.node.services.machine.book));
  await node.close();
  // A run in which nearly all is refused would show nothing.
  expect(succeeded.size).toBeGreaterThan(routes.length / 2);
});

/** Applies the node's entries again, as they would come from a log. */
class Replica {
  readonly #node: TestNode;
  #book: Book | undefined;
  #entries: { bytes: Uint8Array; index: number; at: number; digest: string }[] = [];

  private constructor(node: TestNode) {
    this.#node = node;
    const { machine } = node.node.services;
    machine.listen({
      onApplied: ({ command, index, at }) =>
        this.#entries.push({ bytes: encodeCommand(command), index, at, digest: machine.digest() }),
      onRestored: () => undefined,
    });
  }

  static async of(node: TestNode): Promise<Replica> {
    const replica = new Replica(node);
    await replica.restore();
    return replica;
  }

  async restore(): Promise<void> {
    const snapshot = this.#node.node.services.machine.book.snapshot();
    this.#entries = [];
    this.#book = await restoreBook(snapshot.encode());
  }

  follow(): void {
    const { version } = this.#node.node.services.machine;
    for (const { bytes, index, at, digest } of this.#entries.splice(0)) {
      this.#book?.applyAll([decodeLogged(bytes)], { index: logIndex(index), at: at as Book["at"], version });
      assertNo("differing digests", () =>
        deepStrictEqual(this.#book?.digest(), digest, `the replica differs at entry ${index}`),
      );
    }
  }
}

function urlOf(random: Random, path: string, { parameters = [] }: Operation, sense: Sense): string {
  const query = new URLSearchParams();
  let url = path;
  for (const { name, in: place, required, schema } of parameters) {
    if (place === "header" || (required !== true && random.below(4) > 0)) continue;
    // The id in /games/{id} is a gameId.
    const kind = name === "id" ? `${/(\w+)s\/\{id/.exec(path)?.[1]}Id` : name;
    const text = String(randomValue(random, schema, sense, kind)).toWellFormed();
    if (place === "path") url = url.replace(`{${name}}`, encodeURIComponent(text));
    else query.set(name, text);
  }
  return query.size === 0 ? url : `${url}?${query.toString()}`;
}

/** Sends random messages on one connection. The node may close it for bad ones, but never for a failure of its own. */
async function talk(random: Random, node: TestNode, sense: Sense): Promise<void> {
  const client = await SocketClient.connect(await node.port());
  const user = random.pick([...USERS, "admin"]);
  client.send({ type: "authenticate", token: await node.token(user, user === "admin" ? "admin" : "bettor") });
  for (let sent = 0; sent < 20; sent++)
    client.send(randomValue(random, random.pick(Object.values(CLIENT_MESSAGES)).schema as Schema, sense));
  client.send({
    type: "placeBet",
    requestId: `the-last-${random.bits()}`,
    gameId: 1e9,
    outcome: "opt1",
    stake: 1,
    odds: 2,
  });
  const answered = client.next("betRejected", { code: "game_not_found", gameId: 1e9 }).catch(() => undefined);
  await Promise.race([client.closed, answered]);
  expect(await client.close()).not.toBe(1011);
  expect(client.heard.filter(({ code }) => code === "internal_error" || code === "outcome_unknown")).toEqual(
    [],
  );
}

function senseOf(random: Random, node: TestNode): Sense {
  const recent = (count: number): number => Math.max(1, count - random.below(random.pick([3, 8, count + 1])));
  return (name, { type, format }) => {
    const { book } = node.node.services.machine;
    if (format === "date-time" || /^(?:to|from|until|before)$|At$/.test(name))
      return type === "string"
        ? new Date(book.at + random.pick([-HOUR, 1_000, HOUR])).toISOString()
        : undefined;
    const values: Readonly<Record<string, readonly unknown[]>> = {
      gameId: [recent(book.totals().games)],
      betId: [recent(book.totals().bets)],
      fixtureId: [recent(book.fixtures({ limit: 1 }).items[0]?.id ?? 1)],
      userId: USERS,
      requestId: [`request-${random.bits()}`],
      outcome: ["opt1", "opt2"],
      winner: ["opt1", "opt2"],
      odds:
        type === "array"
          ? [
              [1.9, 1.9],
              [2, 3.5, 4],
            ]
          : [1.9, 1.95],
      stake: [100, 1_000],
      amount: [100, 1_000_000],
      participants: [["Arsenal", "Chelsea"]],
      outcomes: [["Red", "Blue"]],
    };
    return Object.hasOwn(values, name) ? random.pick(values[name]!) : undefined;
  };
}
