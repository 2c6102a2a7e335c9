import type { Game } from "@quorumbook/client";

type Line = Pick<Game, "type" | "pricedBy" | "status"> & {
  readonly outcomes: readonly { readonly odds: number | null }[];
};

/** Whether the model prices only one side of this total or handicap. That side carries the whole margin, and pays far too little. */
export function isLopsided({ type, pricedBy, status, outcomes }: Line): boolean {
  if (pricedBy !== "model" || status === "settled" || status === "voided") return false;
  return (
    (type === "total" || type === "handicap") && outcomes.filter(({ odds }) => odds !== null).length === 1
  );
}
