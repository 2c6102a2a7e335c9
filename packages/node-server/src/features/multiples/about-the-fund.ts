// Words the refusals that concern the fund of accumulators, and not a market.
import { type ProblemCode, ProblemError } from "../../contract/problem-codes.ts";

/** The usual sentences of these refusals speak of a game and its margin. */
export function aboutTheFund(error: unknown): never {
  if (!(error instanceof ProblemError)) throw error;
  const { code, facts = {} } = error.refusal;
  const details: Partial<Record<ProblemCode, string>> = {
    margin_exceeded: `The fund would then have ${String(facts["excess"])} less than it reserves for open accumulators.`,
    house_underfunded: `The house has only ${String(facts["house"])} free. Add to the bankroll first.`,
    ...(facts["cap"] === 0 && {
      stake_above_cap:
        "No stake is taken on this accumulator now: the house's fund for accumulators, or a limit, leaves no room.",
    }),
  };
  throw new ProblemError({ ...error.refusal, detail: details[code] ?? error.refusal.detail });
}
