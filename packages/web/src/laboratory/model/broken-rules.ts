// The three rules that a visitor can break. The cores have no switch for that, so the shell around them cheats: it
// answers too soon, lies to a voter, or hides a key from the book.
import { logIndex, type Message } from "@quorumbook/raft-store/core";
import type { Order, Rule } from "./run.ts";

/** Whether a leader says "accepted" as soon as a bet is in its own log. */
export function answersEarly(broken: readonly Rule[]): boolean {
  return broken.includes("early-answer");
}

/** The message that a node's core gets. With `any-vote`, every candidate seems to have the newest log. */
export function asHeard(message: Message, broken: readonly Rule[]): Message {
  const asksForVote = message.type === "PreVote" || message.type === "RequestVote";
  if (!asksForVote || !broken.includes("any-vote")) return message;
  return { ...message, lastLogTerm: message.term, lastLogIndex: logIndex(Number.MAX_SAFE_INTEGER) };
}

/** The key that the book gets. With `no-keys`, each entry has a new one, so the book recognises no repeat. */
export function keyOf({ key }: Order, index: number, broken: readonly Rule[]): string {
  return broken.includes("no-keys") ? `entry-${index}` : `bet-${key}`;
}
