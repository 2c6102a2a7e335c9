// A server closes a connection that has been idle. If a client reuses it at that moment, its request fails: "fetch
// failed". So in tests each request gets a connection of its own. It still asks for keep-alive, as real clients do.
import { globalAgent } from "node:http";

/** The part of undici, Node's `fetch`, that is used here. */
interface Dispatcher {
  dispatch(request: unknown, handler: unknown): boolean;
  /** Waits for the requests under way. */
  close(): Promise<void>;
}

const DISPATCHER = Symbol.for("undici.globalDispatcher.2");
let isDone = false;

/** Holds for `fetch`, and for `node:http` without an agent of the caller's. */
export function useFreshConnections(): void {
  if (isDone) return;
  isDone = true;
  globalAgent.keepSocketAlive = () => false;
  // Node loads undici when one of its classes is first used.
  void Response;
  const Agent = (Reflect.get(globalThis, DISPATCHER) as object).constructor as new () => Dispatcher;
  const dispatch: Dispatcher["dispatch"] = (request, handler) => {
    const agent = new Agent();
    agent.dispatch(request, handler);
    void agent.close();
    return true;
  };
  Reflect.set(globalThis, DISPATCHER, { dispatch });
}
