// @module-tag long
import { expect, test } from "vitest";
import { COMMAND_TYPES } from "../../../src/all-features/declared.ts";
import { budget, PATIENCE_MS } from "../../support/budget.ts";
import { Life } from "./life.ts";

const LIVES = budget(21, 3_000, 2);
const EXTRA_LIVES_MAX = 60;
/** `QUORUMBOOK_SEED=7` plays that life alone. */
const ONLY = Number(process.env["QUORUMBOOK_SEED"] ?? 0);
/** A draw needs a commitment, and a site's user a site's book. Both have tests of their own. */
const NOT_PLAYED = new Set(["revealSeed", "setSiteUser"]);
const SITUATIONS = [
  "a correction of an earlier season",
  "a market graded by its facts",
  "a market graded by its tie",
  "a market voided for lack of facts",
  "a multiple won",
  "a multiple won after a correction",
  "a raise with an archive",
  "a restore while something waits",
];

test("replicas that archive, are raised and are restored at any entry agree, and pay by the facts", {
  timeout: PATIENCE_MS,
}, async () => {
  const met = new Set<string>();
  const missed = () =>
    [...COMMAND_TYPES, ...SITUATIONS].filter((each) => !met.has(each) && !NOT_PLAYED.has(each));
  const mustMeetAll = LIVES > 2 && !ONLY;
  // Every change of the rules deals other lives, so the search goes on until it has met the rare situations.
  const goesOn = (seed: number) => mustMeetAll && seed <= LIVES + EXTRA_LIVES_MAX && missed().length > 0;
  for (let seed = ONLY || 1; seed <= (ONLY || LIVES) || goesOn(seed); seed++) {
    const life = new Life(seed, met);
    await life.live(700).catch((cause: unknown) => {
      const { leader, last } = life.replicas;
      throw new Error(`Seed ${seed} failed at entry ${leader.index}: ${JSON.stringify(last)}`, { cause });
    });
  }
  // A life in which nearly all is refused would show nothing. So a new command needs a move.
  expect(missed().length, missed().join()).toBeLessThanOrEqual(mustMeetAll ? 0 : met.size / 3);
});
