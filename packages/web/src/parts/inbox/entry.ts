// What a row of the inbox consists of.
import type { ComponentChild } from "preact";
import type { inbox } from "../../strings/inbox.ts";
import type { Sent } from "../controls/use-submit.ts";

export type Verb = keyof typeof inbox.verbs;

/** @param text the payment's reference, or the reason for failing it */
export type Decide = (text: string) => Sent<unknown>;

export interface Entry {
  /** An entry gets a new key when its content changes, so that neither figures nor a tick of the old one stay. */
  readonly key: string;
  readonly kind: string;
  readonly subject?: ComponentChild;
  readonly amount?: number;
  readonly note?: ComponentChild;
  readonly since?: string;
  readonly actions?: ComponentChild;
  /** Work whose effect must be read first has this instead of the columns. */
  readonly whole?: ComponentChild;
  /** What can be done to it together with others, and its name in that list. */
  readonly batch?: { readonly name: string; readonly verbs: Partial<Record<Verb, Decide>> };
}
