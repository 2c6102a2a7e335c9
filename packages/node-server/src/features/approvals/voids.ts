// What the declarations of voids have in common. A void tells customers nothing, so it stops no market.
import type { Draft, Guarded, Scene, Value } from "./guarded.ts";
import { heldByDecision, type HeldDecision } from "./held-money.ts";
import { gainsOf } from "./lookups.ts";

const STATUSES: Readonly<Record<string, string>> = { cashedOut: "cashed out" };

/** The decision gives both the hold and the sums of the summary. */
export function voiding<Request>(
  decisionOf: (request: Request) => HeldDecision,
  draftOf: (request: Request, scene: Scene) => Draft | Promise<Draft>,
): Pick<Guarded<Request>, "stops" | "holds" | "summary"> {
  return {
    stops: null,
    holds: (request, scene) => heldByDecision(scene, decisionOf(request)),
    async summary(request, scene) {
      const draft = await draftOf(request, scene);
      return {
        ...draft,
        gains: new Map([...(draft.gains ?? []), ...(await gainsOf(scene, decisionOf(request)))]),
      };
    },
  };
}

export function statusValues(
  { money }: Scene,
  { status, payout }: { readonly status: string; readonly payout?: number | null },
  after: string,
): Value[] {
  return [
    ["Status", after, STATUSES[status] ?? status],
    ["Paid so far", payout ? money(payout) : undefined],
  ];
}
