// @module-tag acceptance
// Tests the public API of the whole system, started as a user would, through its entry point. The suites share one
// system; each creates its own users and games.
import { type System } from "@quorumbook/test-support/system";
import { beforeAll, expect, it } from "vitest";
import { accountsSuite } from "./suites/accounts.ts";
import { badRequestsSuite } from "./suites/bad-requests.ts";
import { betsSuite } from "./suites/bets.ts";
import { entryPointSuite } from "./suites/entry-point.ts";
import { examplesSuite } from "./suites/examples.ts";
import { faultsSuite } from "./suites/faults.ts";
import { gamesSuite } from "./suites/games.ts";
import { gradesSuite } from "./suites/grades.ts";
import { idempotencySuite } from "./suites/idempotency.ts";
import { balancedBookSuite, moneySuite } from "./suites/money.ts";
import { multiplesSuite } from "./suites/multiples.ts";
import { socketsSuite } from "./suites/sockets.ts";
import { tourSuite } from "./tour/tour.ts";
import { World } from "./support/people.ts";
import { ON_NATS, startVariant, WITH_ADMIN } from "./support/system.ts";

let system: System;
let theWorld: World;
const world = (): World => theWorld;

beforeAll(async () => {
  system = await startVariant({
    ...WITH_ADMIN,
    QUORUMBOOK_RATE_LIMIT: "0",
    // These tests count log entries, so a busy machine must not make the entry point repeat a write.
    QUORUMBOOK_GATEWAY_SILENT_MS: "1000",
    // Many tests empty an account. The suite on money switches `stakeFirst` on for its own test.
    QUORUMBOOK_RULES: '{"welcome":{"amount":10000,"stakeFirst":false}}',
  });
  theWorld = await World.of(system);
});

entryPointSuite(world);
accountsSuite(world);
badRequestsSuite(world);
gamesSuite(world);
betsSuite(world);
idempotencySuite(world);
moneySuite(world);
socketsSuite(world);
// The tour hands leadership round, and adds learners.
if (!ON_NATS) tourSuite(world);
examplesSuite(world);
gradesSuite(world);
multiplesSuite(world);
faultsSuite(world);
balancedBookSuite(world);

it("stops on SIGTERM with exit code 0 and no process left", async () => {
  expect(system.program.processes().length).toBeGreaterThan(5);
  const { exitCode, leftBehind } = await system.stop();
  expect({ exitCode, leftBehind }).toEqual({ exitCode: 0, leftBehind: [] });
});
