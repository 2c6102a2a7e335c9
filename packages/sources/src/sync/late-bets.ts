// A file of results also says when its matches began. Bets that came later are voided before a result pays.
import type { Commands } from "@quorumbook/client";
import type { Match } from "../match.ts";
import { ask, type Fixture, refusalIn, wireTime } from "./book.ts";
import { refusal, type Remark, timeInWords } from "./preview.ts";
import { effectInWords, realStartOf, sendStart, type StartRequest } from "./real-start.ts";

/** A file is a source like a feed's. Under this name a later file corrects its start, but never a person's. */
const FILE = "file";

export interface LateBets {
  readonly remark: Remark;
  /** Undefined if the remark is a refusal. */
  readonly start?: StartRequest;
}

/** What the row's start does to bets, or undefined if it changes none. @throws BookError if the book does not answer */
export async function lateBetsOf(
  commands: Commands,
  match: Match,
  fixture: Fixture,
): Promise<LateBets | undefined> {
  const at = match.result?.state === "final" ? realStartOf(match, fixture) : undefined;
  const isByHand = fixture.realStart !== undefined && fixture.realStart.feed === undefined;
  if (at === undefined || isByHand || (fixture.state === "final" && Date.parse(fixture.startsAt) === at))
    return undefined;
  const its = `its start at ${timeInWords(wireTime(at))}`;
  try {
    const { previewHash = "", ...counts } = await sendStart(commands, fixture, { at, feed: FILE }, true);
    const effect = effectInWords(counts);
    const text = `${its} ${effect} first. The sums do not count that yet`;
    return effect === undefined
      ? undefined
      : { remark: { code: "late_bets", text }, start: { at, feed: FILE, previewHash } };
  } catch (error) {
    const isForbidden = refusalIn(error).code === "forbidden";
    return isForbidden && (await hasLateBets(commands, fixture, at))
      ? { remark: refusal("late_bets", `bets were placed after ${its}, so an admin must record this result`) }
      : undefined;
  }
}

/** A trader may not void bets, but may list them. */
async function hasLateBets(commands: Commands, { id }: Fixture, at: number): Promise<boolean> {
  const request = { params: { id }, query: { from: wireTime(at) } };
  const listed = await ask(() => commands.call("GET /api/admin/fixtures/:id/positions", request)).catch(
    (error: unknown) => void refusalIn(error),
  );
  return (listed?.positions?.length ?? 0) > 0;
}
