// Polls the other nodes' reports once a second. They are only for display.
import { setTimeout as wait } from "node:timers/promises";
import { FiguresReport, NodeAnswer } from "./contract/answers.ts";
import { compileGuard } from "./contract/validation.ts";
import type { HeardFigures } from "./views/cluster-figures.ts";

const ASK_EVERY_MS = 1_000;
const ANSWER_MS_MAX = 800;

const isStatus = compileGuard(NodeAnswer).accepts;
const isFigures = compileGuard(FiguresReport).accepts;

export class PeerReporter {
  readonly #urls: () => ReadonlyMap<string, URL>;
  readonly #reports = new Map<string, NodeAnswer>();
  readonly #figures = new Map<string, { readonly report: FiguresReport; readonly at: number }>();
  readonly #stop = new AbortController();

  /** @param urls base URLs by node id, this node's own not among them */
  constructor(urls: () => ReadonlyMap<string, URL>) {
    this.#urls = urls;
  }

  /** The last report of each node, or that it is unreachable. */
  get reports(): ReadonlyMap<string, NodeAnswer> {
    return this.#reports;
  }

  /** The last figures of each node. Older programs send none. */
  get figures(): ReadonlyMap<string, HeardFigures> {
    const now = performance.now();
    return new Map(
      [...this.#figures].map(([nodeId, { report, at }]) => [nodeId, { report, agoMs: now - at }]),
    );
  }

  start(): void {
    void this.#watch();
  }

  async #watch(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      const urls = this.#urls();
      for (const nodeId of this.#reports.keys()) if (!urls.has(nodeId)) this.#reports.delete(nodeId);
      const asked = [...urls].map(([nodeId, url]) => this.#askNode(nodeId, url));
      await Promise.all([...asked, wait(ASK_EVERY_MS, undefined, { ref: false })]);
    }
  }

  async #askNode(nodeId: string, url: URL): Promise<void> {
    const [said, report] = await Promise.all([
      this.#ask(new URL("/statusz", url), isStatus),
      this.#ask(new URL("/figuresz", url), isFigures),
    ]);
    if (report?.nodeId === nodeId) this.#figures.set(nodeId, { report, at: performance.now() });
    const before = this.#reports.get(nodeId);
    if (said?.nodeId === nodeId) this.#reports.set(nodeId, said);
    else if (before !== undefined)
      this.#reports.set(nodeId, { ...before, role: "unknown", reachable: false });
  }

  async #ask<Report>(url: URL, is: (answer: unknown) => answer is Report): Promise<Report | undefined> {
    try {
      const signal = AbortSignal.any([this.#stop.signal, AbortSignal.timeout(ANSWER_MS_MAX)]);
      const answer: unknown = await (await fetch(url, { signal })).json();
      return is(answer) ? answer : undefined;
    } catch {
      // The node is down, paused or cut off: report it as unreachable.
      return undefined;
    }
  }

  stop(): void {
    this.#stop.abort();
  }
}
