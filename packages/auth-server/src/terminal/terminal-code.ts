import { hash } from "node:crypto";
import { spell } from "../second-factor/recovery-codes.ts";

/** The code that a terminal shows: 60 bits of its secret's hash. Whoever reads the code cannot claim the login. */
export function terminalCode(secret: string): string {
  return spell(hash("sha256", `terminal ${secret}`, "buffer")).slice(0, "0000-0000-0000".length);
}
