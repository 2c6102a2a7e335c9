import type { Listing } from "../match.ts";

/** Fetches JSON from a path of the service. @throws SourceError */
export type Get = (path: string, headers?: Readonly<Record<string, string>>) => Promise<unknown>;

export interface Question {
  readonly competition: string;
  readonly key: string;
  readonly zone: string | undefined;
  readonly now: number;
  /** Whether a match of the book may have begun. A service that charges for scores is asked for none otherwise. */
  readonly wantsScores: boolean;
}

/** What the book is waiting for: a match is being played, one starts soon, or nothing happens. */
export type Urgency = "playing" | "near" | "idle";

/** A live service. Its address and key are the settings `${settings}_URL` and `${settings}_KEY`. */
export interface Service {
  readonly name: string;
  readonly title: string;
  readonly settings: string;
  readonly url: string;
  readonly needsKey: boolean;
  /** The default competition, in the service's own words. */
  readonly competition: string;
  /** The line that its terms ask the page to show. */
  readonly credit?: { readonly text: string; readonly url: string };
  /** With odds, a match that has none is not offered. Otherwise it is priced from earlier results. */
  readonly hasOdds: boolean;
  /** The pause between two questions during a match, if the service is quick enough for bets in play. */
  readonly inPlayMs?: number;
  /** The least pause between two questions. */
  readonly pauseMs: Readonly<Record<Urgency, number>>;
  /** @throws SourceError, InputError */
  ask(get: Get, question: Question): Promise<Listing>;
}
