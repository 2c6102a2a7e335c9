// Bets that were sent over the socket and wait for their answer. If the node falls silent, a copy of each goes by
// request to another node. The key makes both copies one bet.
import type { Answer } from "./http-client.ts";
import type { BetConfirmed, BetRejected, BetWaiting } from "./messages.ts";
import { isSafeToRetry, NETWORK_FAILED, networkProblem, NOT_CONNECTED, waitingProblem } from "./problem.ts";
import type { BetOrder, BetPlaced } from "./types.ts";

interface SocketBetsPorts {
  now(): number;
  after(milliseconds: number, work: () => void): () => void;
  placeBet?(bet: BetOrder, key: string, options?: { readonly hedge?: boolean }): Promise<Answer<BetPlaced>>;
}

interface OpenBet {
  readonly bet: BetOrder;
  readonly settle: (answer: Answer<BetConfirmed>) => void;
  isCopied: boolean;
  droppedCopies: number;
}

/** The entry point needs 200 ms to notice a hung node. After that it sends the copy to another one. */
const SILENT_AFTER_MS = 225;
/** By then the gateway knows whether a node hangs, and lets all copies pass if one does. Each further wait doubles. */
const COPY_AGAIN_MS = 500;
/** A node ends its own wait within 5 s. */
const ANSWER_WITHIN_MS = 8_000;

export class SocketBets {
  readonly #ports: SocketBetsPorts;
  readonly #open = new Map<string, OpenBet>();
  /** Since when a bet has waited without any message from the node. */
  #quietSince = 0;
  #cancelCheck: (() => void) | undefined;
  /** While this is true, new bets go by request alone. */
  #isSilent = false;
  /** How many connections have been lost. */
  #losses = 0;

  constructor(ports: SocketBetsPorts) {
    this.#ports = ports;
  }

  /** @param send sends the bet over the socket; undefined without an authenticated connection */
  async place(bet: BetOrder, key: string, send: (() => void) | undefined): Promise<Answer<BetConfirmed>> {
    if (this.#isSilent) return this.#request(bet, key);
    if (send === undefined) return NO_CONNECTION;
    return new Promise((resolve) => {
      const open: OpenBet = {
        bet,
        isCopied: false,
        droppedCopies: 0,
        settle: (answer) => {
          cancel();
          if (this.#open.get(key) === open) this.#open.delete(key);
          resolve(open.isCopied ? forBothCopies(answer) : answer);
        },
      };
      const cancel = this.#ports.after(ANSWER_WITHIN_MS, () =>
        open.settle({ ok: false, problem: networkProblem("no answer on the socket") }),
      );
      if (this.#open.size === 0) this.#quietSince = this.#ports.now();
      this.#open.set(key, open);
      send();
      if (this.#cancelCheck === undefined) this.#checkSilence();
    });
  }

  /** New bets go over the socket again. Every message on an authenticated connection calls this. */
  endSilence(): void {
    this.#quietSince = this.#ports.now();
    this.#isSilent = false;
  }

  /** A bet with a copy still gets that copy's answer. */
  connectionLost(): void {
    this.#losses += 1;
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
    for (const { settle, isCopied } of this.#open.values()) {
      if (!isCopied) settle({ ok: false, problem: networkProblem("the connection was lost") });
    }
  }

  answer(message: BetConfirmed | BetWaiting): void {
    if (message.type === "betWaiting") {
      const { requestId, decideAt } = message;
      this.#open.get(requestId)?.settle({ ok: false, problem: waitingProblem({ decideAt }) });
      return;
    }
    const { requestId = "", index, bet } = message;
    const asked = this.#open.get(requestId);
    // A confirmation of another bet with the same key is not the answer. This bet will be refused.
    if (asked?.bet.stake !== bet.stake || asked.bet.gameId !== bet.gameId) return;
    asked.settle({ ok: true, value: message, index, commandIndex: index });
  }

  refuse({ requestId, code, detail, index, retryAfter, ...facts }: BetRejected): void {
    const problem = {
      code,
      status: 0,
      detail,
      ...(retryAfter === undefined ? {} : { retryAfter }),
      ...(index === undefined ? {} : { index, commandIndex: index }),
      ...(facts.replay === true && { isReplay: true }),
      facts,
    };
    this.#open.get(requestId)?.settle({ ok: false, problem });
  }

  #checkSilence(): void {
    this.#cancelCheck = undefined;
    if (this.#open.size === 0 || this.#ports.placeBet === undefined) return;
    const leftMs = SILENT_AFTER_MS - Math.abs(this.#ports.now() - this.#quietSince);
    if (leftMs > 0) {
      this.#cancelCheck = this.#ports.after(leftMs, () => this.#checkSilence());
      return;
    }
    this.#isSilent = true;
    for (const [key, open] of this.#open) {
      if (!open.isCopied) void this.#copy(open, key);
    }
  }

  async #copy(open: OpenBet, key: string): Promise<void> {
    const losses = this.#losses;
    open.isCopied = true;
    const answer = await this.#request(open.bet, key, { hedge: true });
    if (answer.ok || answer.problem.code !== "overloaded" || losses !== this.#losses)
      return open.settle(answer);
    // The book is busy, and has dropped the copy. A retry would add to its load, so the bet waits for its socket.
    open.isCopied = false;
    const waitMs = COPY_AGAIN_MS * 2 ** open.droppedCopies++;
    if (this.#open.size > 0) this.#cancelCheck ??= this.#ports.after(waitMs, () => this.#checkSilence());
  }

  /** Places the bet by request, and gives the answer the socket's form. */
  async #request(
    bet: BetOrder,
    key: string,
    options?: { readonly hedge: true },
  ): Promise<Answer<BetConfirmed>> {
    const answer = (await this.#ports.placeBet?.(bet, key, options)) ?? NO_CONNECTION;
    if (!answer.ok) return answer;
    const index = answer.commandIndex ?? answer.index;
    return { ...answer, value: { type: "betConfirmed", index, requestId: key, ...answer.value } };
  }
}

const NO_CONNECTION: Answer<never> = {
  ok: false,
  problem: {
    code: NOT_CONNECTED,
    status: 0,
    detail: "the stream is not connected and authenticated",
    facts: {},
  },
};

/** "Nothing was done" holds for one copy only. The other may still place the bet, so the outcome is open. */
function forBothCopies(answer: Answer<BetConfirmed>): Answer<BetConfirmed> {
  if (answer.ok) return answer;
  const { problem } = answer;
  const isAboutOneCopy =
    isSafeToRetry(problem) || /^(rate_limited|unauthenticated|internal_error)$/.test(problem.code);
  if (!isAboutOneCopy) return answer;
  const detail = `one node did not answer, and another answered ${problem.code}`;
  return { ok: false, problem: { ...problem, code: NETWORK_FAILED, status: 0, detail, facts: {} } };
}
