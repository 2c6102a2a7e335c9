// What a route that can need a second admin declares, in the `guarded.ts` of its feature.
import type { Book, UnixMillis, UserId, Watched } from "@quorumbook/betting-core";
import type { Holds, Stops } from "@quorumbook/betting-core/internal";
import type { GuardedAction, RequestOf, Route } from "../../contract/route.ts";
import type { Call } from "../../http/serve.ts";
import type { Identity } from "../../security/identity.ts";
import type { Effect } from "../../security/second-person.ts";
import type { BookServices } from "../../services/book-services.ts";

/** The declarations for those of the routes that can need a second admin. */
export type GuardedRoutes<Declared> = {
  readonly [Name in keyof Declared as Declared[Name] extends { secondPerson: GuardedAction | "ifRisky" }
    ? Name
    : never]: Guarded<RequestOf<Declared[Name]>> &
    (Declared[Name] extends { secondPerson: "ifRisky" }
      ? { readonly risks: unknown }
      : { readonly risks?: never });
};

export type GuardedRoute = Guarded<object> & { readonly route: Route };

/** The declarations take the services, so the services' own type cannot name them. */
export function guardedRoutes({ protections }: BookServices): ReadonlyMap<string, GuardedRoute> {
  return protections.routes as ReadonlyMap<string, GuardedRoute>;
}

export interface Guarded<Request> {
  /** With `secondPerson: "ifRisky"`, this says whether the request needs two admins. */
  readonly risks?: (request: Request, situation: Situation) => Risks;
  /** Every request has a risk under every word of the setting, so a button can ask for approval at once. */
  readonly isAlwaysRisky?: true;
  /**
   * How long a request waits for its second admin, who could otherwise watch the match and approve only what suits a friend.
   * By default, it waits until the match in its path begins, and for 15 minutes if the path names none.
   *
   * - `aDay`: no match can change whom it suits.
   * - `briefly`: 15 minutes, because prices, limits and times go out of date long before their match begins.
   */
  readonly waits?: "aDay" | "briefly" | ((request: Request, book: Book) => Life);
  /**
   * What the request takes from the book: see effects.ts. A route without it takes nothing that one person can change, or
   * has its bound in docs/security/threat-model.md.
   */
  readonly effect?: (
    request: Request,
    services: BookServices,
    call: Scene["call"],
  ) => Effect | undefined | Promise<Effect | undefined>;
  /** The figures that the hash in its effect covers, by their names. */
  readonly basis?: (request: Request, scene: Scene) => Readonly<Record<string, string>>;
  /**
   * Throws the refusal that the request would get now, so that it is not filed: see checks.ts. A list has null, because
   * the book refuses its items one by one.
   */
  readonly check: ((request: Request, scene: Scene) => void | Promise<void>) | null;
  /** The provider's reference that it would use up. Two requests with the same one cannot both move money. */
  readonly reference?: (request: Request) => string;
  /** A route without it submits one command, under the request's own key. */
  readonly keys?: (request: Request, key: string, digest: string) => Keys;
  /** The body that the inbox stores, if the log must not keep all of it. */
  readonly extract?: (
    request: Request,
    services: BookServices,
    caller: Identity,
  ) => Promise<{ readonly body: object; readonly why?: string }>;
  /** The markets that take no bet or cash-out while the request waits. null says that there are none. */
  readonly stops: ((request: Request, scene: Scene) => Stops) | null;
  /** The money that cannot be paid out meanwhile. null says that there is none. */
  readonly holds: ((request: Request, scene: Scene) => Holds | Promise<Holds>) | null;
  readonly summary: (request: Request, scene: Scene) => Draft | Promise<Draft>;
}

/** For each word of the setting, the reason why it makes the request need two admins. */
export type Risks = { readonly [Action in GuardedAction]?: string | false | undefined };

export interface Situation {
  readonly book: Book;
  readonly now: UnixMillis;
  readonly actor: UserId;
}

/** The fields of `askApproval`. Without any, the request waits for a day. */
export interface Life {
  readonly watched?: Watched;
  readonly forADay?: boolean;
}

/** The keys under which a handler submits its commands. */
export interface Keys {
  readonly keys: readonly string[];
  /** It is a list. Its response is a success even if the book has refused every item. */
  readonly isList?: true;
  /** The keys cover the body, so their records prove that it was the same request. */
  readonly coverBody?: true;
  /** The first command decides how many follow, so these keys cannot show that all are done. */
  readonly mayGoOn?: boolean;
  /** Without an approval, some of the commands have no key. */
  readonly skipsKeys?: boolean;
}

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
