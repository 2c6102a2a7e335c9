// How a command stores a sport.

import { type Layout, oneOf } from "../kernel/base/bytes/layout.ts";
import { ofEachSport, type Sport, SPORTS } from "./sport.ts";

export const sportLayout: Layout<Sport> = oneOf(
  SPORTS,
  ofEachSport(({ since }) => since),
);
