import type { PicksGrid, RoundMatch } from "@quorumbook/client";
import { formatPoints, hasWinner, isAllRight, pickSign, sideCode } from "../../club/picks.ts";
import { words } from "../../strings/round.ts";

/** A pick on a closed match. It is filled when it is right, pale when a part of it is, and dashed while the live score gives it some. */
export function PickMark(props: { match: RoundMatch; cell: NonNullable<PicksGrid["own"]["cells"][number]> }) {
  const { fixture, state, result } = props.match;
  const { answer, joker, points } = props.cell;
  const pick = answer === undefined ? props.cell.pick : { winner: answer };
  const won = pick && result && isAllRight(pick, result) ? "right" : "near";
  const standing = points === null ? "" : points === 0 ? "wrong" : state === "over" ? won : "ahead";
  const isThroughRight = pick?.through !== undefined && pick.through === result?.through;
  const isOnlyThrough = standing === "near" && isThroughRight && pick && result && !hasWinner(pick, result);
  const detail = [joker && words.joker, points !== null && words.points(formatPoints(points))]
    .filter(Boolean)
    .join(", ");
  return (
    <span class={`pick-mark ${standing}${joker ? " doubled" : ""}`} title={detail}>
      <span class={isOnlyThrough ? "cut missed" : "cut"}>{pickSign(pick, fixture) || "–"}</span>
      {pick?.through !== undefined && (
        <small class={standing === "near" && !isThroughRight ? "missed" : undefined}>
          {" "}
          {sideCode(fixture, pick.through - 1)}
        </small>
      )}
      <span class="visually-hidden"> {detail}</span>
    </span>
  );
}
