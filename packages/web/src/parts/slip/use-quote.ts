// What the book says of the slip as a multiple: the price of a builder, the largest stake, or why it takes none.
import { signal } from "@preact/signals";
import type { Answer, MultiplePreview } from "@quorumbook/client";
import { account, commands, session, slip } from "../../page/client.ts";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import type { Choice } from "./slip-choice.ts";

const QUOTE_EVERY_MS = 2_000;

const last = signal<{ readonly asked: string; readonly answer: Answer<MultiplePreview> } | null>(null);
let current = "";

/** Keeps the book's answer current while the slip is a multiple, or could be a builder. */
export function useQuote(choice: Choice): void {
  const request = requestOf(choice);
  const asked = JSON.stringify(request);
  const isWanted = choice.kind !== "singles" || choice.isEachWay || choice.kinds.includes("builder");
  const versions = choice.legs.flatMap(({ picks }) => picks.map(({ game }) => game.version));
  const changes = [versions, account.money.value?.balance, slip.entries.value[0]?.state.type].join();
  useReading(async () => {
    if (!isWanted) return true;
    const answer = await commands.previewMultiple(request);
    const isKnown = answer.ok || isFinal(answer.problem);
    // An answer about other picks must not replace a newer one.
    if (isKnown && asked === current) last.value = { asked, answer };
    return isKnown;
  }, [asked, isWanted, session.user.value, useThrottled(changes, QUOTE_EVERY_MS)]);
  current = asked;
}

/** @returns nothing until the book has answered about exactly these picks */
export function quoteOf(choice: Choice): Answer<MultiplePreview> | undefined {
  return last.value?.asked === JSON.stringify(requestOf(choice)) ? last.value.answer : undefined;
}

function requestOf({ legs, folds, isEachWay }: Choice) {
  return {
    folds: [...folds],
    legs: legs.map(({ picks, place }) => ({
      picks: picks.map(({ entry: { gameId, outcome } }) => ({ gameId, outcome })),
      ...(isEachWay && place && { place: { gameId: place.game.id } }),
    })),
  };
}
