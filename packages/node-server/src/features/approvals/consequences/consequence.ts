// What a guarded route declares about a request that waits.
import type { Book, UnixMillis, UserId } from "@quorumbook/betting-core";
import type { Holds, Stops } from "@quorumbook/betting-core/internal";
import type { GuardedAction, RequestOf } from "../../../contract/route.ts";
import type { Call } from "../../../http/serve.ts";
import type { BookServices } from "../../../services/book-services.ts";
import type { Declared, Declaring } from "../declared.ts";

export type GuardedRoute = Declaring<{ secondPerson: GuardedAction | "ifRisky" }>;

export interface Scene {
  readonly services: BookServices;
  readonly call: Pick<Call, "actor" | "deadline">;
  readonly book: Book;
  readonly now: UnixMillis;
  /** Writes minor units in the book's currency. */
  readonly money: (amount: number) => string;
  /** Writes a time in the book's time zone. */
  readonly time: (at: number | string) => string;
}

/** A value that is undefined is left out. */
export type Value = readonly [name: string, after: string | undefined, before?: string | undefined];

/** `summarise` adds the reasons of the request, and works out sums and debts from `gains`. */
export interface Draft {
  readonly title: string;
  /** The match, market, bet or payment. */
  readonly subject?: string | undefined;
  readonly values?: readonly Value[];
  /** By how much each balance changes. A customer whom the request is about has an entry even if that is 0. */
  readonly gains?: ReadonlyMap<UserId, number>;
  /** What else happens to money, in whole sentences. */
  readonly notes?: readonly (string | false | undefined)[];
  readonly warnings?: readonly (string | false | undefined)[];
  /** The present hash of each preview that an approval is bound to, or null where the book would refuse it. */
  readonly previewHashes?: readonly (string | null)[];
}

/** null says that the route's author has thought about it, and that there is nothing to protect. */
export interface Consequence<Request> {
  /** The markets that take no bet or cash-out while the request waits. */
  readonly stops: ((request: Request, scene: Scene) => Stops) | null;
  /** The money that cannot be paid out meanwhile. */
  readonly holds: ((request: Request, scene: Scene) => Holds | Promise<Holds>) | null;
  readonly summary: (request: Request, scene: Scene) => Draft | Promise<Draft>;
}

export type Consequences = { readonly [Name in GuardedRoute]: Consequence<RequestOf<Declared[Name]>> };
