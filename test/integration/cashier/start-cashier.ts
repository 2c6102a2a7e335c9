import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { type Environment, fromSource, Program } from "@quorumbook/test-support";

/** Runs examples/cashier, and waits until it listens. @param isShared it ends with the file, and not with the test */
export async function startCashier(env: Environment, isShared = false): Promise<Program> {
  const command = fromSource(join(projectRoot, "examples/cashier/main.ts"));
  const cashier = new Program(command, { env, isShared, name: "the cashier" });
  await cashier.waitFor("listens", () => cashier.out !== "");
  return cashier;
}
