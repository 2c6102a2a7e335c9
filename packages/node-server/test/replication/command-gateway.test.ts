import { userId } from "@quorumbook/betting-core";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";
import { CommandGateway } from "../../src/replication/book/command-gateway.ts";
import { Deadline } from "../../src/replication/log/deadline.ts";
import { MemoryLog } from "../../src/replication/log/memory-log.ts";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { permissionsOf } from "../support/permissions.ts";

const ann = userId("ann");
let log: MemoryLog;
let gateway: CommandGateway;

beforeEach(async () => {
  const machine = new BettingStateMachine();
  log = new MemoryLog(machine, Date.now);
  gateway = new CommandGateway(
    log,
    machine,
    permissionsOf(() => ({ machine })),
  );
  const book = () => machine.book;
  await performDuties({
    permissions: permissionsOf(),
    log,
    book,
    logVersion: () => 1,
    rules: {},
    bankroll: 1_000,
  });
});

async function codeOf(asked: Promise<unknown> | undefined): Promise<string> {
  try {
    await asked;
    return "none";
  } catch (error) {
    return error instanceof ProblemError ? error.refusal.code : String(error);
  }
}

it("all waits of one request share one deadline", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const asked: number[] = [];
  const slowly = async (waitMs: number): Promise<void> => {
    asked.push(waitMs);
    vi.advanceTimersByTime(40);
  };
  vi.spyOn(log, "barrier").mockImplementation(async (waitMs = 0) => slowly(waitMs).then(() => 1));
  vi.spyOn(log, "appliedAtLeast").mockImplementation(async (_index, waitMs = 0) => slowly(waitMs));
  const submit = log.submit.bind(log);
  vi.spyOn(log, "submit").mockImplementation(async (command, waitMs = 0) => {
    await slowly(waitMs);
    return submit(command);
  });
  const deadline = new Deadline(3_000);
  await gateway.barrier(deadline);
  await gateway.reach(100, deadline);
  await gateway.ensureAccount(ann, deadline);
  await gateway.submit({ type: "openAccount", actor: ann }, deadline);
  expect(asked).toEqual([2_000, 2_000, 2_920, 2_880]);
});

it("a request without time left is refused in a way that is safe to repeat, and nothing is logged", async () => {
  const before = log.status().lastIndex;
  const over = new Deadline(0);
  expect(await codeOf(gateway.submit({ type: "openAccount", actor: ann }, over))).toBe("no_leader");
  expect(await codeOf(gateway.ensureAccount(ann, over))).toBe("no_leader");
  expect(await codeOf(gateway.barrier(over))).toBe("no_leader");
  expect(await codeOf(gateway.reach(1_000, over))).toBe("replica_behind");
  expect(log.status().lastIndex).toBe(before);
});
