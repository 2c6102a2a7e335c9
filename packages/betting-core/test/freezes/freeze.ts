import type { FailedWork } from "../../src/index.ts";
import { command, type Desk } from "../contract/desk.ts";
import { entryAfter } from "./played-log.ts";

/** Sets an entry aside that failed in this work. @returns the freeze's number */
export function freeze(desk: Desk, work: object, sent = command("expire", { actor: "system" })): number {
  return desk.book.setAside(sent, entryAfter(desk.book, desk.now), work as FailedWork).commandIndex;
}
