// The types of the interface, for clients. They are derived from the declarations. This file has no run-time code.
import type { Static, TSchema } from "typebox";
import type { ROUTE_LIST } from "../route-list.ts";

type Joined<List> = List extends readonly [infer First, ...infer Rest] ? First & Joined<Rest> : unknown;
export type Declared = Joined<typeof ROUTE_LIST>;

/** The parts that a request to the route has. */
export type RequestOf<Route> = {
  readonly [Part in keyof Route & ("params" | "query" | "body")]: Route[Part] extends TSchema
    ? Static<Route[Part]>
    : never;
};
export type AnswerOf<Route> =
  | (Route extends { readonly answer: infer Answer extends TSchema } ? Static<Answer> : undefined)
  | (Route extends { readonly mayBeEmpty: true } ? undefined : never);

/** What each declared route takes and answers, by method and path. */
export type Api = {
  [Name in keyof Declared]: { request: RequestOf<Declared[Name]>; answer: AnswerOf<Declared[Name]> };
};
