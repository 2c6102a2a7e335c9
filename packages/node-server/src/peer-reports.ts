// Polls the other nodes' reports once a second. They are only for display.
import { directCaller, type Job } from "@quorumbook/server-kit";
import { compileGuard } from "./contract/validation.ts";
import type { HeardFigures } from "./features/cluster/cluster-figures.ts";
import { FiguresReport, NodeAnswer } from "./features/cluster/schemas.ts";
import type { ReplicatedLog } from "./replication/log/replicated-log.ts";

const ASK_EVERY_MS = 1_000;
const ANSWER_MS_MAX = 800;

const isStatus = compileGuard(NodeAnswer).accepts;
const isFigures = compileGuard(FiguresReport).accepts;

const QUESTION = Buffer.from(JSON.stringify({ ask: "reports" }));

/** Whether another member's question, over the log's connections, is for this node's reports. */
export function asksForReports(question: Uint8Array): boolean {
  return QUESTION.equals(question);
}

export function encodeReports(status: NodeAnswer, figures: FiguresReport): Uint8Array {
  return Buffer.from(JSON.stringify([status, figures]));
}

export class PeerReporter {
  readonly #log: Pick<ReplicatedLog, "ask" | "status">;
  readonly #urls: () => ReadonlyMap<string, URL>;
  readonly #onReport: () => void;
  readonly #reports = new Map<string, NodeAnswer>();
  readonly #figures = new Map<string, { readonly report: FiguresReport; readonly at: number }>();
  readonly job: Job = {
    name: "peers",
    purpose: "read the reports of the other nodes",
    subject: "members",
    everyMs: ASK_EVERY_MS,
    busyMs: 0,
    run: () => this.#askAll(),
  };

  /**
   * @param urls returns the base URL of each other node
   * @param log asks the members over its own connections
   * @param onReport is called when a node has reported
   */
  constructor(
    urls: () => ReadonlyMap<string, URL>,
    log: Pick<ReplicatedLog, "ask" | "status">,
    onReport: () => void = () => undefined,
  ) {
    this.#onReport = onReport;
    this.#log = log;
    this.#urls = urls;
  }

  /** Each node has its last report here, or one that calls it unreachable. */
  get reports(): ReadonlyMap<string, NodeAnswer> {
    return this.#reports;
  }

  /** Each node has its last figures here. */
  get figures(): ReadonlyMap<string, HeardFigures> {
    const now = performance.now();
    return new Map(
      [...this.#figures].map(([nodeId, { report, at }]) => [nodeId, { report, agoMs: now - at }]),
    );
  }

  async #askAll(): Promise<void> {
    const urls = this.#urls();
    const { nodeId: own, members } = this.#log.status();
    const others = new Set([
      ...urls.keys(),
      ...members.map(({ nodeId }) => nodeId).filter((id) => id !== own),
    ]);
    for (const nodeId of this.#reports.keys()) if (!others.has(nodeId)) this.#reports.delete(nodeId);
    await Promise.all([...others].map((nodeId) => this.#askNode(nodeId, urls.get(nodeId))));
  }

  async #askNode(nodeId: string, url: URL | undefined): Promise<void> {
    const before = this.#reports.get(nodeId);
    // A question over the log's connections costs far less than two requests.
    const isOnLog = url === undefined || before?.reachable === true;
    let answers = isOnLog ? await this.#askMember(nodeId) : [];
    if (answers.length === 0 && url !== undefined)
      answers = await Promise.all([
        this.#ask(new URL("/statusz?all", url)),
        this.#ask(new URL("/figuresz", url)),
      ]);
    const report = isFigures(answers[1]) ? answers[1] : undefined;
    const said = isStatus(answers[0]) ? answers[0] : undefined;
    if (report?.nodeId === nodeId) this.#figures.set(nodeId, { report, at: performance.now() });
    if (said?.nodeId === nodeId) {
      this.#reports.set(nodeId, said);
      this.#onReport();
    } else if (before !== undefined)
      this.#reports.set(nodeId, { ...before, role: "unknown", reachable: false });
  }

  async #askMember(nodeId: string): Promise<readonly unknown[]> {
    const answer = await this.#log.ask?.(nodeId, QUESTION, ANSWER_MS_MAX).catch(() => undefined);
    return answer === undefined ? [] : (JSON.parse(Buffer.from(answer).toString()) as unknown[]);
  }

  async #ask(url: URL): Promise<unknown> {
    try {
      return (await directCaller.json(url, { timeoutMs: ANSWER_MS_MAX })).answer;
    } catch {
      // The node is down, paused or cut off: report it as unreachable.
      return undefined;
    }
  }
}
