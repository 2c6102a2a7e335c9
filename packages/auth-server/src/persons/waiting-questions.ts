// Without the book's address, this server's questions about persons wait here until the leader fetches them. The nodes
// always have this server's address, and a firewall may let no call through in the other direction. No token travels.
import { randomUUID } from "node:crypto";
import { CallError, type PersonAnswer, type PersonQuestion } from "@quorumbook/server-kit";
import { Type } from "typebox";
import type { Server } from "../http/fastify-types.ts";
import { TIMEOUT_MS } from "./book-of-persons.ts";

const WAITING_MAX = 1_000;
/** A person may have many accounts. */
const BODY_BYTES_MAX = 1_000_000;

const Answer = Type.Object({
  linkingId: Type.Optional(Type.String({ maxLength: 16 })),
  accounts: Type.Optional(Type.Array(Type.String())),
  breaks: Type.Optional(Type.Array(Type.Object({ until: Type.String() }))),
});
const Visit = Type.Object({
  answers: Type.Array(
    Type.Object({ id: Type.String(), answer: Type.Optional(Answer), failure: Type.Optional(Type.String()) }),
  ),
});

interface Waiting {
  readonly question: PersonQuestion;
  readonly settle: (outcome: PersonAnswer | CallError) => void;
}

export class WaitingQuestions {
  readonly #waiting = new Map<string, Waiting>();
  readonly #hasRealMoney: () => boolean;
  #wasVisited = false;

  constructor(hasRealMoney: () => boolean) {
    this.#hasRealMoney = hasRealMoney;
  }

  /** @throws CallError if no leader answers in time */
  async ask(question: PersonQuestion): Promise<PersonAnswer> {
    // A book of play money does not wait for a leader that may never come.
    if (question.type === "rule" && !this.#wasVisited && !this.#hasRealMoney()) return {};
    if (this.#waiting.size >= WAITING_MAX) throw new CallError("too many questions wait for the leader");
    const id = randomUUID();
    const { promise, resolve: settle } = Promise.withResolvers<PersonAnswer | CallError>();
    const silence = () => settle(new CallError(`no leader has answered within ${TIMEOUT_MS} ms`));
    const timer = setTimeout(silence, TIMEOUT_MS);
    this.#waiting.set(id, { question, settle });
    const outcome = await promise;
    clearTimeout(timer);
    this.#waiting.delete(id);
    if (outcome instanceof CallError) throw outcome;
    return outcome;
  }

  /** Takes the leader's answers, and returns what is still open. Every question is safe to repeat. */
  visit({ answers }: Type.Static<typeof Visit>) {
    this.#wasVisited = true;
    for (const { id, answer, failure = "the leader gave no answer" } of answers) {
      this.#waiting.get(id)?.settle(answer ?? new CallError(failure));
      this.#waiting.delete(id);
    }
    return [...this.#waiting].map(([id, { question }]) => ({ id, question }));
  }
}

/** The entry point hides this path. */
export function waitingQuestionsRoute(app: Server, questions: WaitingQuestions | undefined): void {
  const options = { schema: { hide: true, body: Visit }, bodyLimit: BODY_BYTES_MAX };
  app.post("/internal/persons", options, ({ body }) => ({ questions: questions?.visit(body) ?? [] }));
}
