// All routes of the contract as one type, so that the tables of guards are checked against it.
import type { ROUTE_LIST } from "../route-list.ts";

type Merged<Union> = (Union extends unknown ? (one: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

export type Declared = Merged<(typeof ROUTE_LIST)[number]>;

/** The names of the routes whose declaration has these fields. */
export type Declaring<Fields> = {
  [Name in keyof Declared]: Declared[Name] extends Fields ? Name : never;
}[keyof Declared];
