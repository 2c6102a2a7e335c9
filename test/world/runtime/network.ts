// Listening, connecting and names. Node's HTTP, fastify and ws run on this unchanged, and no real socket can be opened.
import dns from "node:dns";
import net, { type AddressInfo, type Server } from "node:net";
import { promisify } from "node:util";
import { count } from "../counters.ts";
import type { Host } from "./host.ts";
import type { Process } from "./process.ts";
import { type AnyFunction, functionOf, replace, systemError } from "./replace.ts";
import { Socket, type SocketOptions } from "./socket.ts";
import { callBack, hangWhile } from "./thread-pool.ts";
import { after, current, onBehalfOf, running, world } from "./world.ts";

const LOOPBACK = "127.0.0.1";
const ANY = "0.0.0.0";
/** Each host passes this port on to its loopback, as a proxy in front of the entry point would. */
const ENTRY_PORT = 8080;

interface Binding {
  readonly owner: Process;
  readonly accepted: Set<Socket>;
  /** Null once the server is closed. */
  address: AddressInfo | null;
}

const bindings = new WeakMap<Server, Binding>();

type Options = SocketOptions & { host?: string; port?: number | string; timeout?: number };
const normalize = functionOf(net, "_normalizeArgs") as (args: unknown[]) => [Options, AnyFunction | null];

function addressOf(name: string): string | undefined {
  if (name === "localhost") return LOOPBACK;
  if (net.isIP(name) !== 0) return name === "::" ? ANY : name;
  const records = world.names.get(name) ?? world.names.get(name.slice(name.indexOf(".") + 1));
  return records && world.delays.pick(records());
}

function listenerAt({ listeners }: Host, address: string, port: number): Server | undefined {
  return listeners.get(`${address}:${port}`) ?? listeners.get(`${ANY}:${port}`);
}

export function connect(...args: unknown[]): Socket {
  const [options, onConnect] = normalize(args);
  const { host, isDead } = running();
  const address = addressOf(options.host ?? LOOPBACK) ?? "";
  const isLocal = address.startsWith("127.");
  const remote = isLocal ? host : world.hosts.get(address);
  const socket = new Socket(remote ?? host, options);
  socket.connecting = true;
  socket.opensWith = "connect";
  socket.localAddress = isLocal ? LOOPBACK : host.address;
  socket.localPort = ++host.lastPort;
  socket.remoteAddress = address;
  socket.remotePort = Number(options.port);
  if (onConnect) socket.once("connect", onConnect);
  if (options.timeout) socket.setTimeout(options.timeout);
  const refuse = (code: string): void => {
    after(
      0.2,
      () => socket.destroy(systemError(code, "connect", `${options.host}:${options.port}`)),
      socket.owner,
    );
  };
  const knock = (): void => {
    if (remote === undefined || isDead) return refuse(address === "" ? "ENOTFOUND" : "EHOSTUNREACH");
    socket.send(() => {
      const server = listenerAt(
        remote,
        socket.remotePort === ENTRY_PORT ? LOOPBACK : address,
        socket.remotePort,
      );
      if (server === undefined) refuse("ECONNREFUSED");
      else accept(server, socket);
    });
  };
  // The address is known already, so the lookup only takes its time and its thread.
  if (net.isIP(options.host ?? LOOPBACK) !== 0 || isDead) knock();
  else
    dns.lookup(options.host ?? "", { all: true }, (error) => {
      if (error !== null) socket.destroy(error);
      else if (!socket.destroyed) knock();
    });
  return socket;
}

/** The kernel accepts a connection even while the server's process is paused. */
function accept(server: Server, caller: Socket): void {
  const { owner, accepted } = bindings.get(server)!;
  const allowHalfOpen = Reflect.get(server, "allowHalfOpen") === true;
  const socket = onBehalfOf(owner, () => new Socket(caller.owner.host, { allowHalfOpen }));
  [socket.peer, caller.peer] = [caller, socket];
  [socket.localAddress, socket.localPort] = [caller.remoteAddress, caller.remotePort];
  [socket.remoteAddress, socket.remotePort] = [caller.localAddress, caller.localPort];
  accepted.add(socket);
  socket.once("close", () => accepted.delete(socket) && closeIfEmpty(server));
  socket.tell(() => ["connect", "ready"].forEach((event) => caller.reach(event)));
  after(0, () => (server.listening ? server.emit("connection", socket) : socket.destroy()), owner);
}

function closeIfEmpty(server: Server): void {
  if (!server.listening && !bindings.get(server)?.accepted.size) process.nextTick(() => server.emit("close"));
}

function announce(server: Server): void {
  server.emit("listening");
  // With this timer, Node's HTTP server would end slow requests by the real clock.
  for (const key of Object.getOwnPropertySymbols(server))
    if (key.description?.endsWith("connectionsCheckingInterval"))
      clearInterval(Reflect.get(server, key) as NodeJS.Timeout);
}

Object.defineProperty(net.Server.prototype, "listening", {
  get(this: Server) {
    return this.address() !== null;
  },
});
replace(net.Server.prototype, {
  listen(this: Server, ...args: unknown[]) {
    const [options, onListening] = normalize(args);
    const owner = running();
    const { host } = owner;
    const [address, port] = [addressOf(options.host ?? ANY) ?? "", Number(options.port) || ++host.lastPort];
    const key = `${address}:${port}`;
    if (onListening) this.once("listening", onListening);
    const overlapping = address === ANY ? [LOOPBACK, host.address] : [address];
    const isOwn = address === ANY || address === host.address || address.startsWith("127.");
    if (owner.isDead || !isOwn || overlapping.some((one) => listenerAt(host, one, port))) {
      after(0, () => this.emit("error", systemError(isOwn ? "EADDRINUSE" : "EADDRNOTAVAIL", "listen", key)));
      return this;
    }
    const binding: Binding = { owner, accepted: new Set(), address: { address, port, family: "IPv4" } };
    bindings.set(this, binding);
    host.listeners.set(key, this);
    owner.resources.set(this, () => {
      host.listeners.delete(key);
      binding.address = null;
    });
    after(0, () => announce(this));
    return this;
  },
  address(this: Server) {
    return bindings.get(this)?.address ?? null;
  },
  close(this: Server, onClosed?: AnyFunction) {
    if (onClosed) this.once("close", onClosed);
    const { resources } = bindings.get(this)?.owner ?? running();
    resources.get(this)?.();
    resources.delete(this);
    closeIfEmpty(this);
    return this;
  },
});

function lookup(name: string, options?: { all?: boolean }): unknown {
  const address = addressOf(name);
  if (address === undefined) throw systemError("ENOTFOUND", "getaddrinfo", name);
  return options?.all ? [{ address, family: 4 }] : { address, family: 4 };
}

function lookupLater(name: string, ...rest: unknown[]): void {
  const { threads, host } = running();
  const done = rest.pop() as AnyFunction;
  const answer = (): void => callBack(done, () => lookup(name, rest[0] as object | undefined));
  const hangs = (): boolean => host.isNameServerHanging && name !== "localhost" && net.isIP(name) === 0;
  if (hangs()) count("a lookup of a name hangs");
  threads.run((release) => after(0.1, () => hangWhile(hangs, () => [release(), answer()])), true);
}

function forbidden(): never {
  throw new Error("a simulated process has asked for the real network");
}

replace(net, { connect, createConnection: connect });
replace(net.Socket.prototype, { connect: forbidden });
replace(dns.promises, { lookup: promisify(lookupLater) });
// A process may put its own function in the place of this one, which `connect` then uses.
const realLookup = dns.lookup;
Object.defineProperty(dns, "lookup", {
  get: () => (current === undefined ? realLookup : (current.own.get("lookup") ?? lookupLater)),
  set(own: unknown) {
    running().own.set("lookup", own);
  },
});
for (const resolver of [dns, dns.promises, dns.Resolver.prototype])
  replace(resolver, { resolve: forbidden, resolve4: forbidden, resolve6: forbidden });
