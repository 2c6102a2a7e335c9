// Turns a bet request into the book's command. REST and WebSocket share it, so both refuse alike.
import { amount, type CommandOf, gameId } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";
import type { Asker } from "../../services.ts";
import { wireOdds } from "../games/wire-pricing.ts";
import type { BetRequest } from "./schemas.ts";

/** @throws ProblemError `invalid_request` for odds of more than four decimals, or `minOdds` with another policy */
export function betCommand(request: BetRequest, asker: Asker): CommandOf<"placeBet"> {
  const { minOdds, accept = "exact" } = request;
  if (minOdds !== undefined && accept !== "any") {
    throw invalidField("/minOdds", 'goes with accept "any" only');
  }
  return {
    type: "placeBet",
    ...asker,
    gameId: gameId(request.gameId),
    outcome: request.outcome,
    stake: amount(request.stake),
    odds: wireOdds(request.odds, "/odds"),
    accept,
    ...(minOdds === undefined ? {} : { minOdds: wireOdds(minOdds, "/minOdds") }),
  };
}
