// @module-tag feature
import { expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { startMemoryNode } from "../support/memory-node.ts";

it("a guest reads the outline of the offer, and then fixtures by their ids", async () => {
  const node = await startMemoryNode();
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  for (let match = 0; match < 3; match++) await day.open();
  const read = async (path: string) => JSON.parse((await node.get(path)).text);
  const idsOf = (rows: { id: number }[]) => rows.map(({ id }) => id);

  const outline = await read("/api/offer");
  expect(outline).toMatchObject({
    competitions: [{ sport: "football", later: 0 }],
    nextCursor: null,
    nextStartsAt: null,
  });
  const { fixtures } = outline.competitions[0];
  expect(idsOf(fixtures)).toEqual([1, 2, 3]);
  const rest = await read(`/api/offer?cursor=${Date.parse(fixtures[1].startsAt)}-2`);
  expect(idsOf(rest.competitions[0].fixtures)).toEqual([2, 3]);
  expect(idsOf((await read("/api/fixtures?ids=3,99,1,3")).items)).toEqual([3, 1]);
  expect(idsOf((await read("/api/fixtures?order=latest&cursor=3")).items)).toEqual([2, 1]);

  const hundredAndOne = Array.from({ length: 101 }, (_, at) => at + 1);
  const bad = [
    "offer?cursor=7",
    "offer?resultsFrom=today",
    "fixtures?ids=1,,2",
    `fixtures?ids=${hundredAndOne.join()}`,
  ];
  for (const path of bad)
    expect([path, (await read(`/api/${path}`)).code]).toEqual([path, "invalid_request"]);
});
