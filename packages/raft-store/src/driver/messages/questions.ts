import { RaftError } from "../../errors.ts";
import type { Scheduler, Timer } from "../../runtime.ts";
import type { Answer, Question } from "../../transport/question-messages.ts";
import type { NodeId } from "../../units.ts";

/** Questions and answers share a connection with heartbeats, so they must be short. */
const BYTES_MAX = 1 << 20;

/** Answers another member's `ask`. If it throws, that call fails, and this node keeps running. */
export type Answerer = (question: Uint8Array, from: string) => Uint8Array | Promise<Uint8Array>;

interface QuestionsOptions {
  readonly session: number;
  readonly scheduler: Scheduler;
  readonly answer: Answerer | undefined;
  readonly isMember: (node: NodeId) => boolean;
  /** Returns false if the message was dropped. */
  readonly send: (to: NodeId, message: Question | Answer) => boolean;
}

interface Waiting {
  readonly member: NodeId;
  readonly timer: Timer;
  readonly resolve: (answer: Uint8Array) => void;
  readonly reject: (error: RaftError) => void;
}

/** The application's own requests between members. They bypass the core and the log. */
export class Questions {
  readonly #options: QuestionsOptions;
  readonly #waiting = new Map<number, Waiting>();
  #requests = 0;

  constructor(options: QuestionsOptions) {
    this.#options = options;
  }

  ask(member: NodeId, data: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const { session, scheduler, send } = this.#options;
    return new Promise((resolve, reject) => {
      requireShort("question", data);
      const request = ++this.#requests;
      const timer = scheduler.after(timeoutMs, () => this.#fail(request, `${timeoutMs} ms have passed`));
      this.#waiting.set(request, { member, timer, resolve, reject });
      if (!send(member, { type: "Question", session, request, data }))
        this.#fail(request, "it is not connected");
    });
  }

  async onQuestion(from: NodeId, { session, request, data }: Question): Promise<void> {
    const reply = await this.#answer(from, data).then(
      (answer) => ({ ok: true, data: answer }),
      (error: unknown) => ({ ok: false, data: new TextEncoder().encode(String(error)) }),
    );
    this.#options.send(from, { type: "Answer", session, request, ...reply });
  }

  onAnswer(from: NodeId, { session, request, ok, data }: Answer): void {
    if (session !== this.#options.session || this.#waiting.get(request)?.member !== from) return;
    if (ok) this.#take(request)?.resolve(data);
    else this.#fail(request, new TextDecoder().decode(data));
  }

  onDisconnected(peer: NodeId): void {
    for (const [request, { member }] of this.#waiting) {
      if (member === peer) this.#fail(request, "the connection was lost");
    }
  }

  failAll(error: RaftError): void {
    for (const request of this.#waiting.keys()) this.#take(request)?.reject(error);
  }

  async #answer(from: NodeId, question: Uint8Array): Promise<Uint8Array> {
    const { answer, isMember } = this.#options;
    if (answer === undefined) throw new Error("it was opened without the option `answer`");
    if (!isMember(from)) throw new Error(`${from} is not a member`);
    return requireShort("answer", await answer(question, from));
  }

  #fail(request: number, why: string): void {
    const waiting = this.#take(request);
    waiting?.reject(new RaftError("RAFT_TIMEOUT", `${waiting.member} did not answer: ${why}`));
  }

  #take(request: number): Waiting | undefined {
    const waiting = this.#waiting.get(request);
    this.#waiting.delete(request);
    waiting?.timer.cancel();
    return waiting;
  }
}

function requireShort(what: string, data: Uint8Array): Uint8Array {
  if (data.length <= BYTES_MAX) return data;
  throw new RangeError(`the ${what} has ${data.length} bytes, and the limit is ${BYTES_MAX}`);
}
