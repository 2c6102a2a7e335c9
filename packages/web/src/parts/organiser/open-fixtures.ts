import { batch } from "@preact/signals";
import type { Answer, Fixture } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { competitionNames } from "../../matches/one-name.ts";
import { commands, fixtures, serverClock } from "../../page/client.ts";

/** Several leagues' whole seasons. */
const FIXTURES_MAX = 2_000;

/** The fixtures without a result, the postponed ones first, and the others by their start. */
export async function readOpenFixtures(): Promise<Answer<readonly Fixture[]>> {
  const read = (state: Fixture["state"]) =>
    readPages((cursor) => commands.fixtures({ state, ...(cursor && { cursor }) }), FIXTURES_MAX);
  const [postponed, atHalfTime, scheduled] = await Promise.all([
    read("postponed"),
    read("halfTime"),
    read("scheduled"),
  ]);
  if (!postponed.ok) return postponed;
  if (!atHalfTime.ok) return atHalfTime;
  if (!scheduled.ok) return scheduled;
  // The rows of these matches are drawn from the store, which a saved result updates at once.
  batch(() => {
    for (const { value, index } of [postponed, atHalfTime, scheduled])
      for (const fixture of value.items)
        if (fixture.state === "postponed" || Date.parse(fixture.startsAt) <= serverClock.now.peek())
          fixtures.put(fixture, index);
  });
  const found = [...postponed.value.items, ...atHalfTime.value.items, ...scheduled.value.items];
  const isOpen = ({ main }: Fixture) => main?.status !== "settled" && main?.status !== "voided";
  const nameOf = competitionNames(found);
  const value = found
    .filter(isOpen)
    .map((fixture) => Object.assign({}, fixture, { competition: nameOf(fixture) }));
  return { ...scheduled, value };
}

export function isQuestion({ participants, main }: Fixture): boolean {
  return participants.length > 2 || main?.type === "outright";
}
