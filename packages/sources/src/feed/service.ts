import type { Listing } from "../match.ts";

/** Fetches JSON from a path of the service. @throws SourceError */
export type Get = (path: string, headers?: Readonly<Record<string, string>>) => Promise<unknown>;

/** An earlier answer that may spare a request. */
export interface Kept {
  readonly json: readonly unknown[];
  readonly at: number;
  /** What the service said of its last change, just before. */
  readonly stamp?: string | undefined;
}

export interface Question {
  readonly competition: string;
  readonly key: string;
  readonly zone: string | undefined;
  readonly now: number;
  /** Whether a match of the book may have begun. A service that charges for scores is asked for none otherwise. */
  readonly wantsScores: boolean;
  /** False once the key's credits must be kept for results. */
  readonly wantsOdds?: boolean;
  /** Odds that are younger than this are not bought again. */
  readonly oddsHoldMs?: number;
  /** The service's own memory between the rounds of one feed. A first look at a competition has none. */
  readonly kept?: Map<string, Kept>;
}

/** What the book is waiting for: a match is being played, one starts soon, or nothing happens. */
export type Urgency = "playing" | "near" | "idle";

/** A live service. Its settings are `${settings}_URL`, `${settings}_KEY` and `${settings}_ENCODING`. */
export interface Service {
  readonly name: string;
  readonly title: string;
  readonly settings: string;
  readonly url: string;
  readonly needsKey: boolean;
  /** The default competition, in the service's own words. */
  readonly competition: string;
  /** What it gives and what it lacks, for somebody who chooses a source. */
  readonly goodFor: string;
  /** The line that its terms ask the page to show. */
  readonly credit?: { readonly text: string; readonly url: string };
  /** With odds, a match that has none is not offered. Otherwise it is priced from earlier results. */
  readonly hasOdds: boolean;
  /** The pause between two questions during a match, if the service is quick enough for bets in play. */
  readonly inPlayMs?: number;
  /** The least pause between two questions. */
  readonly pauseMs: Readonly<Record<Urgency, number>>;
  /** The least mean time between two questions with one key, if its terms limit that. */
  readonly spacingMs?: number;
  /** @throws SourceError, InputError */
  ask(get: Get, question: Question): Promise<Listing>;
}
