// Every call that may use HTTPS goes through here, so that a retry after a time-out gets a new connection.
//
// Node's `fetch` and `WebSocket` use HTTP/2 where the server offers it. All calls then share one connection, and a
// time-out cancels only its own stream. If the server's machine has lost power, each retry goes into that dead
// connection, which Node gives up only after two minutes. On HTTP/1.1, a time-out closes the connection.
//
// Node has no public switch for this. So each request goes to the dispatcher that Node would have chosen, which knows
// the settings for a proxy, and asks it for HTTP/1.1. Nothing global changes. Browsers detect a dead connection themselves.

/** The part of undici, Node's HTTP client, that is used here. */
interface Dispatcher {
  dispatch(request: object, handler: unknown): boolean;
  /** `fetch` asks this, for programs whose tests replace the network with undici's `MockAgent`. */
  readonly isMockActive?: boolean | undefined;
}

const NODES_DISPATCHER = /* @__PURE__ */ Symbol.for("undici.globalDispatcher.2");
const nodesDispatcher = (): Dispatcher => Reflect.get(globalThis, NODES_DISPATCHER) as Dispatcher;

const dispatcher: Dispatcher = {
  dispatch: (request, handler) => nodesDispatcher().dispatch({ ...request, allowH2: false }, handler),
  get isMockActive() {
    return nodesDispatcher().isMockActive;
  },
};

/** Like `fetch`, but in Node it uses HTTP/1.1, so a retry after a time-out does not reuse a dead connection. */
export function fetchOverHttp1(address: string | URL, init: RequestInit = {}): Promise<Response> {
  const options: object = { ...init, dispatcher };
  return fetch(address, options);
}

/** Like `new WebSocket`, but in Node each socket has a connection of its own. */
export function socketOverHttp1(address: string | URL): WebSocket {
  // Node makes its dispatcher when the class is first read. A browser has none, and takes no options.
  const Socket = WebSocket as new (address: string | URL, options?: object) => WebSocket;
  return NODES_DISPATCHER in globalThis ? new Socket(address, { dispatcher }) : new Socket(address);
}
