// @module-tag long
import { amount, gameId, odds, userId } from "@quorumbook/betting-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { LogError } from "../../src/replication/log/replicated-log.ts";
import { MatchDay, RESULT } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const URL = "/api/fixtures/1/void-bets";
const BETS = 2_500;

/** One bet before the span, and one after it. The span's last 1100 bets share a millisecond. */
async function withLongSpan(options = {}) {
  vi.useFakeTimers({ toFake: ["Date"] });
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close().finally(() => vi.useRealTimers()));
  const day = new MatchDay(node);
  const { result } = await day.open({ markets: [RESULT], inPlay: false });
  const submit = node.log.submit.bind(node.log);
  const bet = { gameId: gameId(result), outcome: "opt1", stake: amount(10), odds: odds(19_500) };
  const from = day.time(1);
  for (let count = 0; count < BETS + 2; count++) {
    await submit({ type: "placeBet", actor: userId(`fan${count % 10}`), accept: "any", ...bet });
    if (count <= 1_400 || count === BETS) node.advance(7);
  }
  const span = { from, until: day.time(), reason: "No goal" };
  const open = () => node.node.services.machine.book.bets({ status: "open" }).items.map(({ id }) => id);
  return { node, day, submit, span, sliced: { ...span, inSlices: true }, open };
}

it("one request voids a long span after its preview, but only on request", async () => {
  const { day, span, sliced, open } = await withLongSpan();
  expectProblem(await day.admin("POST", URL, span), 400, "invalid_request");
  expect((await day.admin("POST", URL, { ...sliced, previewHash: "0".repeat(16) })).body["code"]).toBe(
    "preview_stale",
  );
  const { previewHash, hasMore } = (await day.admin("POST", `${URL}?dryRun=true`, sliced)).body;
  expect(hasMore).toBe(true);
  expect((await day.admin("POST", URL, { ...sliced, previewHash })).body).toEqual({
    voided: BETS,
    refunded: 10 * BETS,
  });
  expect(open()).toEqual([BETS + 2, 1]);
});

it.each([true, false])("an interrupted void resumes; with the same key: %s", async (isRetry) => {
  const { node, day, submit, sliced, open } = await withLongSpan();
  const key = freshKey();
  vi.spyOn(node.log, "submit")
    .mockImplementationOnce(submit)
    .mockRejectedValue(new LogError("no_leader", "lost by the test"));
  expectProblem(await day.admin("POST", URL, sliced, key), 503, "outcome_unknown");
  vi.restoreAllMocks();
  const { body } = await day.admin("POST", URL, sliced, isRetry ? key : freshKey());
  expect([body["voided"] === BETS, open()]).toEqual([isRetry, [BETS + 2, 1]]);
});

it("one approval covers all slices", async () => {
  const { node, day, sliced: body, open } = await withLongSpan({ secondPerson: ["void"] });
  const asked = await day.admin("POST", URL, body);
  expect(asked.body["code"]).toBe("second_person_required");
  const authorization = `Bearer ${await node.token("other", "admin")}`;
  const headers = { authorization, "book-approval": String(asked.body["approval"]) };
  expect((await node.call("POST", URL, { headers, body })).body).toMatchObject({ voided: BETS });
  expect(open()).toEqual([BETS + 2, 1]);
});
