// @module-tag long
// released-behaviour.test.ts compares slips with the last release, and this file with all earlier ones.
import { expect, test } from "vitest";
import { releasesWith } from "../released/releases.ts";
import { slipsAnsweredDifferently } from "./compare-slips.ts";

test.each(releasesWith("betting-core.js.gz").slice(0, -1))(
  "the book answers a command with a slip in any field as in %s",
  async (release) => {
    expect(await slipsAnsweredDifferently(release)).toEqual([]);
  },
);
