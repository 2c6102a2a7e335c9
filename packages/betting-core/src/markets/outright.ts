// The only type of market that a game without a fixture can have.

import { present } from "../kernel/base/present.ts";
import { type FieldFault, invalid } from "../kernel/base/rejected.ts";
import type { CreateGame } from "../kernel/games/create-game.ts";
import type { GameForm } from "../kernel/games/market-kind.ts";
import { formOf, kindFault, normalKind, placesOf } from "./market-kind.ts";

/** Returns nothing for a game that names neither a type nor a line. */
export function outrightForm(
  _state: unknown,
  { marketType: type, line, outcomes, draw }: CreateGame,
): GameForm | FieldFault | undefined {
  if (type === undefined)
    return line === undefined ? undefined : invalid("line", 'needs the type "outright"');
  if (type !== "outright")
    return invalid("type", `must be outright: a market of the type ${type} needs a fixture`);
  const kind = normalKind({ type, ...present("line", line) });
  if (draw !== undefined && placesOf(kind) > 1) return invalid("draw", "is for games with one place");
  return kindFault(kind, outcomes.length) ?? formOf(kind);
}
