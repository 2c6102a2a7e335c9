import type { Fixture } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Desk } from "./desk.ts";

/** Finds fixtures by `ref` only. A ref may be a number, so accepting ids too could settle the wrong match. */
export async function fixtureFinder(desk: Desk): Promise<(ref: string) => Fixture> {
  const fixtures = await desk.list((commands, cursor) => commands.fixtures({ cursor }));
  const byRef = new Map(fixtures.map((fixture) => [fixture.ref, fixture]));
  return (ref) => {
    const fixture = byRef.get(ref);
    if (fixture !== undefined) return fixture;
    throw new CommandError(`no fixture has the ref "${ref}". "quorumbook fixtures" lists them`);
  };
}
