import { basename } from "node:path";
import {
  type Book,
  type Command,
  type Entry,
  type NumberedBet,
  subjectOfFailure,
} from "@quorumbook/betting-core";

/** Where a rule has thrown. It has no text from the book, and no path of this machine. */
export interface Place {
  /** The class of the error. */
  readonly name: string;
  /** The kind of thing that the book was working on. */
  readonly work: string;
  readonly stack: readonly string[];
}

export type Attempt =
  | { readonly place: Place; readonly message: string }
  | { readonly place?: undefined; readonly answer: string };

const FRAMES_MAX = 40;

/** Applies one entry. If that fails, the book is unusable afterwards. */
export function attempt(book: Book, command: Command | NumberedBet, entry: Entry): Attempt {
  const before = Object.getOwnPropertyDescriptors(Error);
  Error.stackTraceLimit = FRAMES_MAX;
  // The usual stack begins with the message, which may quote a customer's text over several lines.
  Error.prepareStackTrace = (_error, sites) => framesOf(sites);
  try {
    const outcome = book.applyAll([command], entry)[0]?.outcome;
    return { answer: outcome?.status === "rejected" ? `refused with ${outcome.rejection.code}` : "accepted" };
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    const frames: unknown = error.stack;
    const stack = Array.isArray(frames) ? frames.map(String) : [];
    const place = { name: error.constructor.name, work: subjectOfFailure(thrown).kind, stack };
    return { place, message: error.message };
  } finally {
    Reflect.set(Error, "stackTraceLimit", before.stackTraceLimit.value);
    Reflect.set(Error, "prepareStackTrace", before.prepareStackTrace?.value);
  }
}

/** The calls inside the book. */
function framesOf(sites: readonly NodeJS.CallSite[]): string[] {
  const own = sites.findIndex((site) => site.getFunctionName() === attempt.name);
  return sites.slice(0, own < 0 ? undefined : own).map((site) => {
    const line = [basename(site.getFileName() ?? "native"), site.getLineNumber(), site.getColumnNumber()];
    return `${site.getFunctionName() ?? "anonymous"} (${line.join(":")})`;
  });
}
