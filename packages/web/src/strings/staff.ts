// The texts of the admins' and operators' pages. Bettors never load them.
import { admins } from "./admins.ts";
import { customers } from "./customers.ts";
import { addMatch, desk, importing, result } from "./desk.ts";
import { frame } from "./frame.ts";
import { house } from "./house.ts";
import { operators } from "./operators.ts";

export { problemText } from "./staff-problems.ts";

export const strings = {
  ...frame,
  ...admins,
  ...house,
  ...operators,
  addMatch,
  customers,
  desk,
  import: importing,
  result,
} as const;
