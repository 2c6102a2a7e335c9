// The fixtures that log time ends.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { voiding } from "../sweeps/overdue-voids.ts";
import { voidLacking } from "./lacking-facts.ts";
import { lapse } from "./lapse.ts";

export const LAPSE_POSTPONED: TickWork<BookState> = voiding(
  ({ fixtures }) => fixtures.abandoning,
  "match",
  (state, id) => lapse(state, id),
);

export const VOID_LACKING: TickWork<BookState> = voiding(
  ({ fixtures }) => fixtures.voiding,
  "match",
  (state, id) => voidLacking(state, state.fixtures.get(id)!),
);
