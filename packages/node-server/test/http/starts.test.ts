// @module-tag feature
import { expect, it, onTestFinished } from "vitest";
import { MatchDay, RESULT } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const URL = "/api/fixtures/1/start";

it("an admin previews the real start, records it, and takes it back", async () => {
  const node = await startMemoryNode({ rules: {} });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { result } = await day.open({ markets: [RESULT], inPlay: false });
  await day.bet("ann", result);
  const startsAt = day.time(-1_000);
  const { body: preview } = await day.admin("POST", `${URL}?dryRun=true`, { startsAt });
  expect(preview).toEqual({ voided: 1, restored: 0, previewHash: expect.any(String) });
  expectProblem(await node.post(URL, { startsAt }, { as: "tom", role: "trader" }), 403, "forbidden");
  expectProblem(
    await day.admin("POST", URL, { startsAt, previewHash: "0".repeat(16) }),
    409,
    "preview_stale",
  );
  const asked = { startsAt, feed: "one", previewHash: preview["previewHash"] };
  expect((await day.admin("POST", URL, asked)).body).toEqual({ voided: 1, restored: 0 });
  expect((await node.get("/api/fixtures/1")).body).toMatchObject({
    realStart: { at: startsAt, feed: "one" },
  });
  expect((await day.admin("POST", URL, { startsAt: day.time(60_000) })).body).toEqual({
    voided: 0,
    restored: 1,
  });
});
