// What Node computes on other threads would end at a real time. Here it ends at a simulated one.
import crypto from "node:crypto";
import { Transform } from "node:stream";
import zlib from "node:zlib";
import { type AnyFunction, functionOf, replace } from "./replace.ts";
import { after, running, world } from "./world.ts";

const WORK_MS = 0.1;
const HANGING_MS = 250;

/** Keeps a thread of the running process waiting. */
export function hangWhile(hangs: () => boolean, then: () => unknown): void {
  if (!hangs()) return void then();
  const { threads } = running();
  threads.hanging++;
  after(HANGING_MS, () => {
    threads.hanging--;
    hangWhile(hangs, then);
  });
}

/** Gives the result of the work, or its error, to a callback in Node's style. */
export function callBack(
  done: (error: Error | null, result?: unknown) => unknown,
  work: () => unknown,
): void {
  let result: unknown;
  try {
    result = work();
  } catch (error) {
    done(error as Error);
    return;
  }
  done(null, result);
}

function withCallback(compute: AnyFunction): AnyFunction {
  return (...args) => {
    if (typeof args.at(-1) !== "function") return compute(...args);
    const done = args.pop() as AnyFunction;
    return void after(WORK_MS, () => callBack(done, () => compute(...args)));
  };
}

function streamOf(compute: AnyFunction, options: unknown): Transform {
  const chunks: Buffer[] = [];
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      chunks.push(Buffer.from(chunk));
      done();
    },
    flush: (done) => callBack(done, () => compute(Buffer.concat(chunks), options)),
  });
}

const { subtle } = globalThis.crypto;
for (const name of [
  "verify",
  "digest",
  "deriveBits",
  "deriveKey",
  "encrypt",
  "decrypt",
  "importKey",
  "exportKey",
]) {
  const real = functionOf(subtle, name);
  replace(subtle, {
    [name]: (...args: unknown[]) => world.standStillFor(async () => real.apply(subtle, args)),
  });
}

for (const name of ["sign", "verify"]) replace(crypto, { [name]: withCallback(functionOf(crypto, name)) });

for (const [name, create] of Object.entries({
  gzip: "createGzip",
  gunzip: "createGunzip",
  brotliCompress: "createBrotliCompress",
  brotliDecompress: "createBrotliDecompress",
})) {
  const compute = functionOf(zlib, `${name}Sync`);
  replace(zlib, {
    [name]: withCallback(compute),
    [create]: (options: unknown) => streamOf(compute, options),
  });
}
