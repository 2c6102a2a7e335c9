// The texts of the admins' and operators' pages. Bettors never load them.
import { strings as shared } from "../strings.ts";
import { admins } from "./admins.ts";
import { operators } from "./operators.ts";

export { problemText } from "../strings.ts";

export const strings = { ...shared, ...admins, ...operators } as const;
