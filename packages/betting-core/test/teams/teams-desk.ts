// A desk whose matches are written as `North v South`.

import { type Desk, deskWith, type Fields, KICK_OFF, match } from "../contract/desk.ts";

export function put(desk: Desk, sides: string, more: Partial<Fields<"putFixture">> = {}): number {
  const ref = `match-${desk.book.index}`;
  const startsAt = Math.max(KICK_OFF, desk.now + 1);
  const fields = { ref, competition: "League", participants: sides.split(" v "), startsAt, ...more };
  return desk.accept("putFixture", match([], fields)).fixtureId;
}

export function deskOf(...matches: string[]): Desk {
  const desk = deskWith();
  for (const sides of matches) put(desk, sides);
  return desk;
}

export function teamIds({ book }: Desk, fixtureId: number): number[] | undefined {
  return book.fixture(fixtureId)?.teams?.map(({ id }) => id);
}

/** Each team with its aliases: `North = Nord`. */
export function teamList({ book }: Desk): string[] {
  return book.teams().items.map(({ name, aliases = [] }) => [name, ...aliases].join(" = "));
}
