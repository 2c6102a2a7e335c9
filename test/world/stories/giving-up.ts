import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import type { QuorumbookClient } from "@quorumbook/client";
import { demand } from "../laws.ts";
import type { Machine } from "../site/machine.ts";
import { cut } from "../site/partition.ts";
import { Site } from "../site/site.ts";
import { signIn, valueOf } from "../site/visits.ts";
import { story } from "../story.ts";
import { pass, within } from "../wait.ts";

const FAILOVERS = 4;
const RACES_AT_ONCE = 12;

/** A write that the book can be searched for. */
interface Raced {
  readonly route: "POST /api/bets" | "POST /api/fixtures";
  readonly key: string;
  /** One client for each machine. */
  readonly clients: readonly QuorumbookClient[];
  readonly body: object;
  /** How often the book has it. */
  count(): Promise<number>;
}

const anyOf = <Item>(items: readonly Item[]): Item => items[Math.floor(Math.random() * items.length)]!;

function sendCopy({ route, key, clients, body }: Raced): Promise<unknown> {
  return anyOf(clients).http.request("POST", route.slice("POST ".length), { body, key, retries: 0 });
}

/** Up to three copies and the giving up leave at random times, each for a random machine. @returns the sender's answer */
async function race(write: Raced): Promise<string> {
  const sentAt = Date.now();
  const copies = Array.from({ length: Math.floor(Math.random() * 4) }, async () => {
    await pass(Math.random() * 2);
    await sendCopy(write);
  });
  await pass(Math.random() * 2);
  const { status } = await within(60, "the book answers", async () =>
    valueOf(await anyOf(write.clients).giveUp(write.route, write.key, sentAt)),
  );
  await expectAgreement(write, status);
  await Promise.all(copies);
  return status;
}

async function expectAgreement(write: Raced, status: string): Promise<void> {
  const { count } = await within(60, "the book can be read", async () => ({ count: await write.count() }));
  const evidence = `${write.route} was ${status}, and the book has it ${count} times`;
  assert.notEqual(status, "unknown", evidence);
  if (status === "rejected") demand("no doubled bet", count === 0, evidence);
  else demand("no lost bet", count === 1, evidence);
}

async function failOver(site: Site, leader: Machine): Promise<void> {
  await pass(Math.random() * 1.5);
  if (Math.random() < 0.5) {
    const mend = cut([leader], site.others(leader));
    await pass(3);
    mend();
  } else {
    leader.cutPower();
    await pass(3);
    await leader.start();
  }
}

story("a sender who gives up is told what the book has, through late copies and failovers", async () => {
  const site = await Site.open();
  await site.signUp("dora");
  const doras = await Promise.all(site.three.map(({ url }) => signIn(url, "dora")));
  const admins = await Promise.all(site.three.map(({ url }) => signIn(url)));
  const market = { question: "Who is first?", category: "real" as const, outcomes: ["Copy", "Giving up"] };
  const { id: gameId } = valueOf(await anyOf(admins).commands.createGame(market, randomUUID()));
  const read = async <Item>(clients: readonly QuorumbookClient[], path: string): Promise<Item[]> =>
    valueOf(await anyOf(clients).http.get<{ items: Item[] }>(`${path}&consistency=linearizable`)).items;
  const bet = (stake: number): Raced => ({
    route: "POST /api/bets",
    key: randomUUID(),
    clients: doras,
    body: { gameId, outcome: "opt1", stake, odds: 1.01, accept: "better" },
    count: async () =>
      (await read<{ stake: number }>(doras, "/api/bets?limit=200")).filter((each) => each.stake === stake)
        .length,
  });
  const list = (number: number): Raced => {
    const startsAt = new Date(Date.now() + 86_400_000).toISOString();
    const markets = [{ type: "1x2", pricing: { odds: [2, 3.2, 3.6] } }];
    const match = {
      competition: "League",
      participants: [`North ${number}`, `South ${number}`],
      startsAt,
      markets,
    };
    return {
      route: "POST /api/fixtures",
      key: randomUUID(),
      clients: admins,
      body: { fixtures: [{ ...match, ref: `match-${number}` }] },
      count: async () => (await read(admins, `/api/fixtures?ref=match-${number}`)).length,
    };
  };

  const answers = new Map<Raced, string>();
  for (let round = 0; round < FAILOVERS; round++) {
    const writes = Array.from({ length: RACES_AT_ONCE }, (_, place) =>
      (place % 3 === 0 ? list : bet)(100 + answers.size + place),
    );
    const leader = await site.leader();
    await Promise.all([
      failOver(site, leader),
      ...writes.map(async (write) => answers.set(write, await race(write))),
    ]);
  }
  await site.leader();
  for (const [write, status] of answers) {
    await sendCopy(write);
    await expectAgreement(write, status);
  }
  assert.deepEqual(new Set(answers.values()), new Set(["accepted", "begun", "rejected"]));
  await site.audit();
});
