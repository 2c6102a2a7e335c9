// A request can take commands that do not run under its own idempotency key. These must end too when it is given up.
import type { Book, Envelope, Part } from "@quorumbook/betting-core";
import { SINCE, useOfKey } from "@quorumbook/betting-core/internal";
import type { BookServices } from "../services/book-services.ts";
import { refused } from "./route-steps.ts";

/** The field by which the book ties such a command to its request. */
export function partOf({ machine }: BookServices, key: string | null): Part {
  return key === null || machine.version < SINCE.givingUp ? {} : { partOf: key };
}

/** @throws ProblemError `given_up` */
export function refuseIfGivenUp(book: Book, asker: Envelope): void {
  if (useOfKey(book, asker)?.code === "given_up") throw refused({ code: "given_up" });
}
