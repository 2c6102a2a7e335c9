// A league of four teams and three rounds, served on loopback as OpenLigaDB serves it, and the feed that follows it.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { QuorumbookClient } from "@quorumbook/client";
import { Feed, SERVICES } from "@quorumbook/sources";
import { expect, onTestFinished } from "vitest";

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** A feed settles a result that has stood for three minutes. */
const CONFIRM_MS = 181_000;
/** It takes no result before the match can have ended. */
const MATCH_MS = 2 * HOUR_MS;
const ROUNDS = [
  [
    ["Northgate", "Southfield"],
    ["Eastbrook", "Westhaven"],
  ],
  [
    ["Southfield", "Eastbrook"],
    ["Westhaven", "Northgate"],
  ],
  [
    ["Northgate", "Eastbrook"],
    ["Southfield", "Westhaven"],
  ],
];

/** The feed runs in the test's process, so that its clock can skip the time for which it distrusts a result. */
export async function followLeague(url: string, key: string) {
  const matches = ROUNDS.flatMap((pairs, round) =>
    pairs.map(([home, away]) => ({
      round: round + 1,
      home,
      away,
      startsAt: Date.now() + (round + 1) * 4 * DAY_MS,
      score: undefined as readonly number[] | undefined,
    })),
  );
  const listing = () =>
    matches.map(({ round, home, away, startsAt, score }, id) => ({
      matchID: id + 1,
      leagueName: "Town League",
      group: { groupName: `${round}. Spieltag` },
      team1: { teamName: home },
      team2: { teamName: away },
      matchDateTimeUTC: new Date(startsAt).toISOString(),
      matchIsFinished: score !== undefined,
      matchResults: score
        ? [1, 2].map((resultTypeID) => ({ resultTypeID, pointsTeam1: score[0], pointsTeam2: score[1] }))
        : [],
    }));
  const server = createServer((_request, answer) => answer.end(JSON.stringify(listing())));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());

  let skippedMs = 0;
  const feed = new Feed(new QuorumbookClient({ url, key }).commands, {
    service: SERVICES.find(({ name }) => name === "openligadb")!,
    competition: "town",
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    days: 14,
    inPlay: false,
    say: () => undefined,
    now: () => Date.now() + skippedMs,
  });
  const publish = async () => {
    expect((await feed.round()).error).toBeUndefined();
    skippedMs += CONFIRM_MS;
    expect((await feed.round()).error).toBeUndefined();
  };
  await publish();
  const matchesOf = (round: number) => matches.filter((match) => match.round === round);
  // All rounds move to one day, at whatever hour the test runs.
  const nearAt = Math.ceil(Date.now() / HOUR_MS + 20) * HOUR_MS;
  return {
    /** Moves a round to this evening or tomorrow. */
    async bringNear(round: number) {
      for (const match of matchesOf(round)) match.startsAt = nearAt;
      await publish();
    },
    /** The source gets the one result that it has lacked. */
    async catchUp(score: readonly number[]) {
      matches.find((match) => match.score === undefined)!.score = score;
      await publish();
    },
    /** The round starts now. A match without a score was played three days ago, and the source never got its result. */
    async play(round: number, ...scores: (readonly number[] | undefined)[]) {
      for (const [place, match] of matchesOf(round).entries()) {
        match.score = scores[place];
        match.startsAt = Date.now() - (match.score ? 0 : 3 * DAY_MS);
      }
      skippedMs += MATCH_MS;
      await publish();
    },
  };
}
