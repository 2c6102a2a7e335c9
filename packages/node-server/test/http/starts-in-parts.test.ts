// @module-tag feature
// One entry of the log voids or restores 1,000 bets, so a real start with more of them takes several.
import { amount, gameId, odds, userId } from "@quorumbook/betting-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { LogError } from "../../src/replication/log/replicated-log.ts";
import { HOUR, MatchDay, RESULT } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const URL = "/api/fixtures/1/start";
const BETS = 2_001;

async function withLateBets() {
  const node = await startMemoryNode();
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { result } = await day.open({ markets: [RESULT], inPlay: false });
  const submit = node.log.submit.bind(node.log);
  const bet = { gameId: gameId(result), outcome: "opt1", stake: amount(10), odds: odds(19_500) };
  for (let count = 0; count < BETS; count++)
    await submit({ type: "placeBet", actor: userId(`fan${count % 10}`), accept: "any", ...bet });

  /** The log takes so many entries of this request, and then has no leader. */
  function start(body: object, entries: number, key = freshKey()) {
    let left = entries;
    vi.spyOn(node.log, "submit").mockImplementation(async (command) => {
      if (command.type === "recordStart" && left-- <= 0) throw new LogError("no_leader", "lost by the test");
      return await submit(command);
    });
    return day.admin("POST", URL, body, key);
  }
  return { day, start, startsAt: day.time(-1_000) };
}

it("one request voids all late bets in three entries, and another restores them", async () => {
  const { day, start, startsAt } = await withLateBets();
  const { body: preview } = await day.admin("POST", `${URL}?dryRun=true`, { startsAt });
  expect(preview).toMatchObject({ voided: 1_000, hasMore: true });
  const asked = { startsAt, previewHash: preview["previewHash"] };
  expect((await start(asked, 3)).body).toEqual({ voided: BETS, restored: 0 });
  expect((await start({ startsAt: day.time(HOUR) }, 3)).body).toEqual({ voided: 0, restored: BETS });
});

it("a request that breaks off says so, and its repeat voids the rest and counts all", async () => {
  const { start, startsAt } = await withLateBets();
  const key = freshKey();
  const broken = await start({ startsAt }, 2, key);
  expectProblem(broken, 503, "outcome_unknown");
  expect(broken.body["detail"]).toContain("some bets are left");
  expect((await start({ startsAt }, 3, key)).body).toEqual({ voided: BETS, restored: 0 });
});
