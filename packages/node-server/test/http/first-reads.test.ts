// @module-tag feature
import { expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

async function start(options?: MemoryNodeOptions) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  const read = async (path: string, as?: string) =>
    JSON.parse((await node.get(`/api/${path}`, as === undefined ? {} : { as })).text);
  return { node, day: new MatchDay(node), read };
}

it("the first screen and the account are the answers of the routes that they join", async () => {
  const { node, day, read } = await start();
  const { result } = await day.open();
  await node.openGame();
  await day.admin("POST", `/api/games/${await node.openGame()}/suspend`, {});
  await node.call("PUT", "/api/limits", {
    as: "ann",
    body: { deposit: {}, stake: { day: 3_000 }, loss: {} },
  });
  for (const user of ["ann", "bob"]) await day.bet(user, result);

  const screen = await read("first-screen");
  expect(screen.games).toMatchObject({ open: { items: [{}] }, suspended: { items: [{}] } });
  expect(screen).toEqual({
    rules: await read("rules"),
    offer: await read("offer"),
    fixtures: (await read("fixtures?ids=1")).items,
    games: {
      open: await read("games?standalone=true&status=open"),
      suspended: await read("games?standalone=true&status=suspended"),
    },
  });
  const account = await read("account", "ann");
  expect(account).toMatchObject({ bets: { items: [{}] }, limits: { remaining: { amount: 2_000 } } });
  expect(account).toEqual({
    balance: await read("balance", "ann"),
    limits: await read("limits?remaining=true", "ann"),
    bets: await read("bets", "ann"),
    multiples: await read("multiples", "ann"),
  });
  expectProblem(await node.get("/api/first-screen?today=Monday"), 400, "invalid_request");
});

it("the first screen has 40 matches, and each of the reader's days begins with its largest competition", async () => {
  const { day, read } = await start();
  await day.open({ competition: "Cup" });
  const fixtures = Array.from({ length: 41 }, (_, at) =>
    day.match({ participants: [`Hosts ${at}`, `Guests ${at}`], startsAt: day.time(3 * HOUR) }),
  );
  await day.admin("POST", "/api/fixtures", { fixtures });
  const fortyFrom = (first: number) => Array.from({ length: 40 }, (_, at) => ({ id: first + at }));

  expect((await read("first-screen")).fixtures).toMatchObject(fortyFrom(2));
  // This reader's midnight comes between the cup's match and the others.
  expect((await read(`first-screen?today=${day.time(-22 * HOUR)}`)).fixtures).toMatchObject(fortyFrom(1));
});

it("in a private club, a member's first screen is given to no guest after them", async () => {
  const { node, day, read } = await start({ rules: { membersOnly: true } });
  await day.open();
  expect((await read("first-screen", "ann")).fixtures).toHaveLength(1);
  for (const path of ["first-screen", "account"])
    expectProblem(await node.get(`/api/${path}`), 401, "unauthenticated");
});
