// Before version 5, the start of a match in play ended only the prices of a model. So a raised book has yet to note that
// deadline in its other coming matches.

import { hasBegun } from "../../state/tables/fixture-life.ts";
import { type FixtureRecord, isOver } from "../../state/tables/fixtures-table.ts";
import { SWEEP } from "../../state/tables/sweeps-table.ts";
import { workOn } from "../freezes/failed-work.ts";
import { storeFixture } from "./follow-fixture.ts";
import type { Sweep } from "./sweep.ts";

export const AFTER_THE_RAISE: Sweep = {
  row: SWEEP.raise,
  visit(state, id) {
    const fixture = state.fixtures.get(id) as FixtureRecord;
    const isComing = !isOver(fixture) && !hasBegun(fixture, state.at, state.version);
    const lacksEnd = isComing && fixture.inPlay && fixture.staleAt === undefined;
    if (!lacksEnd || state.freezes.hasId("match", id)) return 0;
    workOn(state, { kind: "match", id }, () => storeFixture(state, fixture));
    return 1 + fixture.gameIds.length;
  },
};
