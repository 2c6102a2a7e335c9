// The outline of the offer between the wire and the book.
import type { Book, OfferView } from "@quorumbook/betting-core";
import type { AnswerOf, RequestOf } from "../../contract/route.ts";
import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { OFFER_ROUTES } from "./contract.ts";

type Offer = (typeof OFFER_ROUTES)["GET /api/offer"];

export function readOffer(book: Book, { resultsFrom, cursor = "0-0" }: RequestOf<Offer>["query"]): OfferView {
  // The cursor holds the start too, so that no match is skipped when the one at the cursor is moved.
  const [startsAt = 0, id = 0] = cursor.split("-").map(Number);
  return book.offer({
    from: { startsAt, id },
    ...(resultsFrom !== undefined && { resultsFrom: wireTime(resultsFrom, "/resultsFrom") }),
  });
}

export function offerAnswer({ competitions, next }: OfferView): AnswerOf<Offer> {
  return {
    competitions: competitions.map((competition) => ({
      ...competition,
      fixtures: competition.fixtures.map((row) => ({ ...row, startsAt: timeToWire(row.startsAt) })),
    })),
    nextCursor: next && `${next.startsAt}-${next.id}`,
    nextStartsAt: next && timeToWire(next.startsAt),
  };
}
