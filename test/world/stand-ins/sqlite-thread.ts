// Takes the place of the thread that serves SQLite, for a local file and for the stand-in of MariaDB.
import { EventEmitter } from "node:events";
import type {
  Answer,
  FileOptions,
  Request,
} from "../../../packages/auth-server/src/storage/sqlite/messages.ts";
import { BUSY } from "../../../packages/auth-server/src/storage/sqlite/result-codes.ts";
import type { SqliteFile, Turns } from "../build/inside.ts";
import { count } from "../counters.ts";
import { placeOf } from "../runtime/files.ts";
import { product } from "../runtime/programs.ts";
import { after, really, running, world } from "../runtime/world.ts";
import { Database } from "./database.ts";

const QUERY_MS_MAX = 5_000;
/** One transaction holds up all others here, as on Galera. There, the product has the server end a silent one this soon. */
const SILENCE_MS_MAX = 5_000;
const RETRY_MS = 20;

/** The connection that last had a transaction open on each file. */
const holders = new Map<string, { readonly heardAt: number; readonly hangUp: () => void }>();

export class SqliteThread extends EventEmitter {
  readonly #owner = running();
  readonly #options: FileOptions;
  readonly #url: URL | null;
  readonly #waiting = new Map<number, { readonly request: Request; readonly since: number }>();
  /** The server has ended the transaction of this session. */
  #lostSession: number | undefined;
  #open: { readonly path: string; readonly file: SqliteFile; readonly turns: Turns } | undefined;

  constructor(_program: URL, { workerData }: { workerData: FileOptions }) {
    super();
    this.#options = workerData;
    this.#url = URL.parse(workerData.path);
    this.#owner.resources.set(this, () => this.terminate());
  }

  postMessage(request: Request): void {
    this.#waiting.set(request.id, { request, since: world.now });
    after(this.#url === null ? 0.1 : 0.5, () => this.#send(request));
  }

  terminate(): void {
    this.#open?.file.close();
    this.#open = undefined;
  }

  ref(): void {}

  unref(): void {}

  #send(request: Request): void {
    const { id } = request;
    const { host } = this.#owner;
    // A server rolls back by itself when it loses a connection, so that needs no network.
    const isRollback = request.kind === "statement" && request.statement.sql === "rollback";
    if (request.kind === "statement" && request.session === this.#lostSession) {
      if (!isRollback) return this.#refuse(id, "Connection lost");
      this.#lostSession = undefined;
    }
    if (isRollback && this.#open !== undefined) return this.#serve(this.#open.path, request);
    if (request.kind === "close") return this.#answer({ id, result: { rows: [] } });
    if (this.#url === null) return this.#serve(placeOf(this.#options.path).real, request);
    const server = world.hosts.get(this.#url.hostname);
    if (!(server instanceof Database) || server.isStopped) return this.#refuse(id, "connect ECONNREFUSED");
    if (!host.reaches(server) || !server.reaches(host)) return this.#retry(id, "connect ETIMEDOUT");
    if (!server.users.has(this.#url.username)) return this.#refuse(id, "Access denied", 0);
    if (!server.refusesWrites || !isWrite(request)) return this.#serve(server.file, request);
    count("the database refuses a write");
    return this.#refuse(id, "The table is full");
  }

  #serve(path: string, request: Request): void {
    really(() => {
      const holder = holders.get(path);
      if (
        holder !== undefined &&
        world.now - holder.heardAt > SILENCE_MS_MAX &&
        !this.#open?.file.isInTransaction
      )
        holder.hangUp();
      if (this.#open?.path !== path && !this.#open?.file.isInTransaction) this.#openFile(path);
      this.#open?.turns.serve([request]);
    });
  }

  #openFile(path: string): void {
    this.terminate();
    const { SqliteFile, Turns } = product();
    // The wait for another process's transaction must take simulated time.
    const pragmas = `pragma busy_timeout = 0; ${this.#options.pragmas}; pragma synchronous = off`;
    const file = new SqliteFile({ path, pragmas });
    const turns = new Turns(file, (answer) => {
      if ("failure" in answer && answer.failure.errcode === BUSY) this.#retry(answer.id, "Lock wait timeout");
      else {
        if (this.#url !== null && file.isInTransaction) this.#hold(path, file, answer.id);
        if (!file.isInTransaction && isCommit(this.#waiting.get(answer.id)?.request))
          world.onCommit?.(path, this.#owner.host);
        this.#answer(answer);
      }
    });
    this.#open = { path, file, turns };
  }

  #hold(path: string, file: SqliteFile, id: number): void {
    const { request } = this.#waiting.get(id)!;
    const hangUp = (): void => {
      holders.delete(path);
      if (request.kind !== "statement" || this.#open?.file !== file || !file.isInTransaction) return;
      file.run("rollback");
      this.#lostSession = request.session;
    };
    holders.set(path, { heardAt: world.now, hangUp });
  }

  #retry(id: number, reason: string): void {
    const { request, since } = this.#waiting.get(id)!;
    if (world.now - since > QUERY_MS_MAX) this.#refuse(id, reason);
    else after(RETRY_MS, () => this.#send(request), this.#owner);
  }

  #refuse(id: number, message: string, errcode = BUSY): void {
    this.#answer({ id, failure: { message, errcode } });
  }

  #answer(answer: Answer): void {
    this.#waiting.delete(answer.id);
    after(0.1, () => this.emit("message", answer), this.#owner);
  }
}

function isWrite(request: Request): boolean {
  return (
    request.kind !== "statement" || /^\s*(?:insert|update|delete|replace)\b/i.test(request.statement.sql)
  );
}

/** The product writes to the tables that a backup has only in a transaction, because of its journal. */
function isCommit(request: Request | undefined): boolean {
  return request?.kind === "statement" && request.statement.sql === "commit";
}
