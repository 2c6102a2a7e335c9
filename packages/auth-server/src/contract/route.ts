// One route as data: what it takes and answers, and who may call it. The server's checks, OpenAPI, the client's types
// and what a page offers all follow from it.
import type { Repeat } from "@quorumbook/server-kit";
import type { TSchema } from "typebox";
import type { ProblemCode } from "../http/problem.ts";
import type { Scope } from "../tokens/program-key.ts";
import type { Role } from "./user.ts";

export const PREFIX = "/api/auth";

/** The refusals of a route that asks for the caller's password again. */
export const CONFIRMATION_REFUSALS = ["forbidden", "wrong_password", "rate_limited", "overloaded"] as const;

type Guard =
  | {
      readonly access: "anyone";
      /** The handler asks for the refresh cookie. */
      readonly byCookie?: true;
    }
  | {
      readonly access: "user";
      /** Without it, every role may call the route. */
      readonly roles?: readonly Role[];
    }
  | {
      readonly access: "admin";
      /** The roles that may call it besides admins. */
      readonly staff?: readonly Exclude<Role, "bettor" | "admin">[];
      /** A program's key with this scope may call it too. */
      readonly scope?: Scope;
    };

interface Shape {
  readonly summary: string;
  readonly description?: string;
  readonly params?: TSchema;
  readonly query?: TSchema;
  readonly body?: TSchema;
  readonly bodyBytesMax?: number;
  /** Null stands for the status 204. */
  readonly answer: TSchema | null;
  /** The status of that answer. The default is 200. */
  readonly status?: 201 | 202;
  /** A handler that returns nothing answers with 204. */
  readonly mayBeEmpty?: true;
  /** The route is for browsers, and answers with 303. The text says where that leads. */
  readonly redirect?: string;
  /** The handler's own refusals. Those of validation, access and `perMinute` need no mention. */
  readonly refusals?: readonly ProblemCode[];
  /** Requests of one address a minute, in place of the server's general limit. */
  readonly perMinute?: number;
  /** An ended site refuses every write without this. It is for the ways of signing in and out. */
  readonly evenIfEnded?: true;
}

interface Write {
  /**
   * What keeps one admin from taking money with it, once `QUORUMBOOK_SECOND_PERSON` is set. Every write must decide this.
   *
   * - `own`: it changes only the account whose token, password or link the caller has, or makes a bettor.
   * - `guarded`: its handler refuses what would give one person a second account, or take another admin out.
   * - `bounded`: one admin may do it, and docs/security/threat-model.md says what that can cost.
   * - `closed`: everybody is refused, with `whyClosed`.
   */
  readonly secondPerson: "own" | "guarded" | "bounded" | "closed";
  readonly whyClosed?: string;
}

export type Route = (Shape & Guard) | (Shape & Guard & Write);

/** It is undefined for a read. All writes are alike, since none of them reads an `Idempotency-Key`. */
export function repeatOf(route: Route): Repeat | undefined {
  if (!("secondPerson" in route)) return undefined;
  return { is: "unsafe", because: "the auth server does not recognise a retry" };
}

/** Routes by method and path. */
export type Routes = { readonly [name: `GET ${typeof PREFIX}/${string}`]: Shape & Guard } & {
  readonly [name: `${"POST" | "PUT" | "PATCH" | "DELETE"} ${typeof PREFIX}/${string}`]: Shape & Guard & Write;
};
