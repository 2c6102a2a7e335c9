// Gives all later leaves of the history a secret part.

import type { SaltHistory } from "../../commands.ts";
import { historySize } from "../../state/history/tree.ts";
import type { Outcome } from "../../outcomes.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";

export function saltHistory(state: BookState, { secret }: SaltHistory): Outcome<"saltHistory"> {
  if (!/^[0-9a-f]{64}$/.test(secret))
    return rejected(invalid("secret", "must be 64 lower-case hexadecimal digits"));
  const changed = state.history.salt === undefined;
  state.history.salt ??= { secret, from: historySize(state) };
  state.reference = changed ? 1 : 0;
  return { status: "accepted", type: "saltHistory", changed };
}
