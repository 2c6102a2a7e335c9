// A detour is a port on loopback that leads, over the cluster's TLS, to the node or the auth-server of some other machine
// that is ready. To the entry point it is one more server, so its rules for repeats and unknown outcomes hold unchanged.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { directCaller } from "@quorumbook/server-kit";
import { HOST } from "../../config/ports.ts";
import { splice } from "../../lib/splice.ts";
import { refuseUnsent } from "./refuse-unsent.ts";

/** Their names for ALPN. The far end sends one byte if its server is ready, and then passes everything on. */
export const DETOURS = { node: "quorumbook-node/1", auth: "quorumbook-auth/1" } as const;

const READY_MS_MAX = 2_000;
/** The member that has served last may take so long before the others are asked too. */
const HEAD_START_MS = 250;

export interface Members {
  /** The addresses of the others. */
  readonly others: () => readonly string[];
  readonly dial: (address: string) => Promise<Socket | undefined>;
}

export class Detour {
  readonly #members: Members;
  readonly #server = createServer({ noDelay: true }, (local) => void this.#pass(local));
  /** Maps each connection to its member's address. */
  readonly #open = new Map<Socket, string>();
  /** A detour stays with one member, because each auth-server counts wrong passwords for itself. */
  #favourite = "";

  private constructor(members: Members) {
    this.#members = members;
  }

  static async open(members: Members): Promise<Detour> {
    const detour = new Detour(members);
    await once(detour.#server.listen(0, HOST).unref(), "listening");
    return detour;
  }

  get address(): string {
    return `${HOST}:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#open.keys()) socket.destroy();
  }

  async #pass(local: Socket): Promise<void> {
    local.on("error", () => local.destroy());
    const remote = await this.#reachAny();
    if (local.destroyed) remote?.destroy();
    else if (remote === undefined) refuseUnsent(local);
    else splice(local, remote);
  }

  async #reachAny(): Promise<Socket | undefined> {
    const [others, favourite] = [this.#members.others(), this.#favourite];
    this.#hangUpOn((address) => !others.includes(address));
    const first = others.includes(favourite) ? this.#reach(favourite) : Promise.resolve(undefined);
    const quick = await Promise.race([first, pause(HEAD_START_MS, undefined, { ref: false })]);
    const rest = () =>
      others.filter((address) => address !== favourite).map((address) => this.#reach(address));
    const socket = quick ?? (await firstOf([first, ...rest()]));
    if (socket !== undefined && !others.includes(this.#favourite))
      this.#favourite = this.#open.get(socket) ?? "";
    return socket;
  }

  async #reach(address: string): Promise<Socket | undefined> {
    const socket = await this.#members.dial(address);
    if (socket !== undefined && (await saysReady(socket)) && this.#server.listening) {
      this.#open.set(socket, address);
      return socket.once("close", () => this.#open.delete(socket));
    }
    socket?.destroy();
    if (address === this.#favourite) this.#favourite = "";
    // The entry point keeps connections, and would go on using those to this member.
    this.#hangUpOn((other) => other === address);
    return undefined;
  }

  #hangUpOn(isGone: (address: string) => boolean): void {
    for (const [socket, address] of this.#open) if (isGone(address)) socket.destroy();
  }
}

/** Returns the first connection that comes about, and closes the others. */
function firstOf(attempts: readonly Promise<Socket | undefined>[]): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    let winner: Socket | undefined;
    const finish = async (attempt: Promise<Socket | undefined>): Promise<void> => {
      const socket = await attempt;
      if (winner !== undefined) socket?.destroy();
      else if (socket !== undefined) resolve((winner = socket));
    };
    void Promise.all(attempts.map(finish)).then(() => resolve(undefined));
  });
}

async function saysReady(socket: Socket): Promise<boolean> {
  await once(socket, "readable", { signal: AbortSignal.timeout(READY_MS_MAX) }).catch(() => undefined);
  return socket.read(1) !== null;
}

/** The far end. @param port that of this machine's own server */
export async function serveDetour(member: Socket, port: number): Promise<void> {
  const isReady = await directCaller
    .send(`http://${HOST}:${port}/readyz`, { signal: AbortSignal.timeout(READY_MS_MAX) })
    .then(async (answer) => {
      await answer.text();
      return answer.ok;
    })
    .catch(() => false);
  if (!isReady) {
    member.destroy();
    return;
  }
  member.setNoDelay().write("+");
  splice(member, connect({ port, host: HOST, noDelay: true }));
}
