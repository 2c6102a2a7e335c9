// What the routes that read bets share.

import type { Static } from "typebox";
import { gameId } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { pageQuery } from "../../http/paging.ts";
import type { BetsQuery } from "./schemas.ts";

export function betsQuery({ gameId: ofGame, status, ...page }: Static<typeof BetsQuery>) {
  return {
    ...(ofGame !== undefined && { gameId: gameId(ofGame) }),
    ...(status !== undefined && { status }),
    ...pageQuery(page),
  };
}

export function betNotFound(id: number): ProblemError {
  return new ProblemError({ code: "bet_not_found", detail: `There is no bet ${id} of yours.` });
}
