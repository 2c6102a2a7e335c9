// The fast path may read a body before fastify gets the request. This hands that body to fastify.
import type { IncomingMessage } from "node:http";
import { Readable } from "node:stream";

const bodies = new WeakMap<IncomingMessage, Buffer>();

export function keepBody(request: IncomingMessage, body: Buffer): void {
  bodies.set(request, body);
}

/** @returns undefined where the body is still to come */
export function earlyBody(request: IncomingMessage): Readable | undefined {
  const body = bodies.get(request);
  return body === undefined ? undefined : Readable.from([body]);
}
