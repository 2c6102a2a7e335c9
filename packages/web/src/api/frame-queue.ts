// A busy book changes odds a thousand times a second. Messages wait for the next drawing, and are then applied
// together, in order.

export interface FramePorts {
  /** Runs `work` before the next frame is drawn. */
  onFrame(work: () => void): void;
  /** Runs `work` after so many milliseconds: a page in the background is given no frames. */
  after(milliseconds: number, work: () => void): () => void;
}

/** How long messages wait at most if no frame comes. */
const HIDDEN_PAGE_MS = 250;

export class FrameQueue<Message> {
  readonly #ports: FramePorts;
  readonly #apply: (messages: readonly Message[]) => void;
  #waiting: Message[] = [];
  #cancelTimer: () => void = () => undefined;
  /** A hidden page may keep all requests for frames until it is visible, so only one is made. */
  #isFrameRequested = false;

  constructor(ports: FramePorts, apply: (messages: readonly Message[]) => void) {
    this.#ports = ports;
    this.#apply = apply;
  }

  push(message: Message): void {
    this.#waiting.push(message);
    if (this.#waiting.length > 1) return;
    this.#cancelTimer = this.#ports.after(HIDDEN_PAGE_MS, () => this.#flush());
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    this.#ports.onFrame(() => {
      this.#isFrameRequested = false;
      this.#cancelTimer();
      this.#flush();
    });
  }

  #flush(): void {
    const messages = this.#waiting;
    this.#waiting = [];
    if (messages.length > 0) this.#apply(messages);
  }
}
