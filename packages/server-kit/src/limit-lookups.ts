// Node looks names up on the threads that it also needs for files, and no time-out ends such a lookup. While a name server hangs,
// each attempt to connect would add one. So a name gets one thread at most, and meanwhile its last address is used.
import dns from "node:dns";
import { isIP } from "node:net";
import { lookupThreads } from "./thread-budget.ts";

/** A name whose lookup takes longer gets its last answer. */
const PATIENCE_MS = 1_000;
/** One that has none fails after this time. */
const WAIT_MS_MAX = 10_000;
/** Customers can choose the hosts of their reminders, so the answers that are kept need a bound. */
const ANSWERS_MAX = 256;
const LIMITED = Symbol.for("quorumbook.limitedLookup");

type Answer = readonly [error: NodeJS.ErrnoException | null, ...found: unknown[]];
type Done = (...answer: Answer) => void;
type Lookup = (name: string, options: unknown, done: Done) => void;

/** Every library connects through `dns.lookup`, so this replaces that for the whole process. A second call does nothing. */
export function limitLookups(): void {
  if (LIMITED in dns.lookup) return;
  const limited = limitedLookup(dns.lookup as unknown as Lookup, lookupThreads);
  const lookup = (name: string, ...rest: unknown[]): void => {
    const done = rest.pop() as Done;
    limited(name, rest[0] ?? {}, done);
  };
  Reflect.set(dns, "lookup", Object.assign(lookup, { [LIMITED]: true }));
}

export function limitedLookup(lookup: Lookup, threads: () => number): Lookup {
  const questions = new Map<
    string,
    { readonly name: string; readonly ask: (done: Done) => void; readonly waiting: Set<Done> }
  >();
  const answers = new Map<string, Answer>();
  /** The running question of each name. */
  const asked = new Map<string, string>();

  function askNext(): void {
    if (asked.size >= threads()) return;
    const next = [...questions].find(([, { name }]) => !asked.has(name));
    if (next === undefined) return;
    const [key, { name, ask, waiting }] = next;
    asked.set(name, key);
    ask((...answer) => {
      asked.delete(name);
      questions.delete(key);
      if (answer[0] === null) answers.set(key, answer);
      else if (answer[0].code === "ENOTFOUND") answers.delete(key);
      if (answers.size > ANSWERS_MAX) answers.delete(answers.keys().next().value ?? key);
      askNext();
      for (const done of waiting) done(...answer);
    });
  }

  return (name, options, done) => {
    // These need no name server.
    if (!name || name === "localhost" || isIP(name) !== 0) return lookup(name, options, done);
    const key = JSON.stringify([name, options]);
    const question = questions.get(key) ?? {
      name,
      ask: (then) => lookup(name, options, then),
      waiting: new Set(),
    };
    const last = answers.get(key);
    const tell: Done = (...answer) => {
      clearTimeout(timer);
      question.waiting.delete(tell);
      if (question.waiting.size === 0 && key !== asked.get(name) && questions.get(key) === question)
        questions.delete(key);
      done(...answer);
    };
    const timer = setTimeout(() => tell(...(last ?? silence(name))), last ? PATIENCE_MS : WAIT_MS_MAX);
    question.waiting.add(tell);
    questions.set(key, question);
    askNext();
  };
}

function silence(hostname: string): Answer {
  const error = new Error(`getaddrinfo EAI_AGAIN ${hostname}: the name server does not respond`);
  return [Object.assign(error, { code: "EAI_AGAIN", syscall: "getaddrinfo", hostname })];
}
