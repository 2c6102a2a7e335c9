import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Forwarding } from "../src/forward.ts";
import { HedgeBudget, HEDGES_AT_ONCE } from "../src/hedge-budget.ts";
import type { StreamListener } from "../src/request-stream.ts";
import { type OnStuck, Upstream } from "../src/upstream.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A node that keeps its requests until the test responds. */
class Node extends Upstream {
  readonly requests: StreamListener[] = [];
  readonly waiting: OnStuck[] = [];

  constructor() {
    super({ host: "127.0.0.1", port: 0 });
    const add = (_: unknown, listener: StreamListener) => {
      this.requests.push(listener);
      return () => true;
    };
    this.streams = { bets: { add } } as never;
  }

  override wait(onStuck: OnStuck) {
    this.waiting.push(onStuck);
    return () => undefined;
  }
}

/** So many bets wait at a leader that has fallen silent, while time stands still. */
function atSilentLeader(bets: number, leadsIn = 0) {
  const [leader, follower, budget] = [new Node(), new Node(), new HedgeBudget()];
  const statuses: number[] = [];
  const reply = {
    send: ({ status }: { status: number }) => statuses.push(status),
    whenGone: () => undefined,
  };
  const bet = { lane: "bets", incoming: { method: "POST", url: "/api/bets", header: () => "a-key" } };
  const pick = (tried: ReadonlySet<Upstream>) => [leader, follower].find((node) => !tried.has(node));
  for (let sent = 0; sent < bets; sent++)
    new Forwarding(reply as never, bet as never, { pick, whenNone: "no_leader" }, {
      take: () => budget.take(0),
    } as never).start();
  leader.isSilent = true;
  leader.leadsIn = leadsIn;
  for (const onStuck of leader.waiting) onStuck();
  return { leader, follower, statuses };
}

it.each(["hangs", "is replaced"])("few of a busy node's bets are copied, but all once it %s", (fate) => {
  const { leader, follower } = atSilentLeader(300);
  expect(follower.requests).toHaveLength(HEDGES_AT_ONCE);
  leader.isHung = fate === "hangs";
  for (const onStuck of leader.waiting) onStuck(leader.isHung ? undefined : follower);
  expect(follower.requests).toHaveLength(300);
});

it("bets at a known leader are copied only once it hangs, and all of them only for its successor", () => {
  const { leader, follower } = atSilentLeader(300, 1);
  expect(follower.requests).toHaveLength(0);
  leader.isHung = true;
  for (const onStuck of leader.waiting) onStuck();
  expect(follower.requests).toHaveLength(HEDGES_AT_ONCE);
  for (const onStuck of leader.waiting) onStuck(follower);
  expect(follower.requests).toHaveLength(300);
});

const refusal = (code: string) => ({ status: 503, lines: "", body: JSON.stringify({ code }) });

it.each([
  ["overloaded", 201, 201],
  ["outcome_unknown", 201, 201],
  ["overloaded", 503, 503],
  ["outcome_unknown", 503, 502],
])("a bet whose copy gets %s, and whose busy leader responds %i, ends with %i", (code, status, end) => {
  const { leader, follower, statuses } = atSilentLeader(1);
  follower.requests[0]!.onAnswer(refusal(code));
  leader.waiting[0]!();
  leader.requests[0]!.onAnswer({ ...refusal("overloaded"), status });
  expect(statuses).toEqual([end]);
});

it("a bet whose copy was refused does not wait for a hung leader", () => {
  const { leader, follower, statuses } = atSilentLeader(1);
  follower.requests[0]!.onAnswer(refusal("overloaded"));
  leader.isHung = true;
  leader.waiting[0]!();
  expect(statuses).toEqual([502]);
});

it("the budget refills slowly, and saves up no more than it began with", () => {
  const budget = new HedgeBudget();
  const takenAt = (now: number) => Array.from({ length: 500 }).filter(() => budget.take(now)).length;
  expect([0, 300, 3_600_000].map(takenAt)).toEqual([HEDGES_AT_ONCE, 10, HEDGES_AT_ONCE]);
});
