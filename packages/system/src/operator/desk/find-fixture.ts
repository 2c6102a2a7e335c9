import type { Fixture } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Desk } from "./desk.ts";

/** Finds a fixture by `ref` only. A ref may be a number, so accepting ids too could settle the wrong match. */
export async function findFixture(desk: Desk, ref: string): Promise<Fixture> {
  const [fixture] = (await desk.ask((commands) => commands.fixtures({ ref }))).items;
  if (fixture !== undefined) return fixture;
  throw new CommandError(`no fixture has the ref "${ref}". "quorumbook fixtures" lists them`);
}
