// The callbacks and promises of `fs`. Each is the synchronous call, after a simulated delay.
import fs from "node:fs";
import { placeOf } from "./files.ts";
import { type AnyFunction, functionOf, replace } from "./replace.ts";
import { callBack, hangWhile } from "./thread-pool.ts";
import { after, running, world } from "./world.ts";

function callLater(name: string, args: unknown[], done: AnyFunction): void {
  const { volume } = placeOf(args[0]);
  const finish = (): void => callBack(done, () => functionOf(fs, `${name}Sync`)(...args));
  running().threads.run((release) =>
    after((0.05 + world.delays.next() / 2) * volume.slowness, () =>
      hangWhile(
        () => volume.state === "hangs",
        () => [release(), finish()],
      ),
    ),
  );
}

function promised(name: string, ...args: unknown[]): Promise<unknown> {
  return new Promise((resolve, reject) => {
    callLater(name, args, (error, result) => (error === null ? resolve(result) : reject(error)));
  });
}

for (const name of Object.keys(fs).filter((one) => `${one}Sync` in fs)) {
  replace(fs, {
    [name](...args: unknown[]) {
      const done = args.pop() as AnyFunction;
      callLater(name, args, (error, result) => done(error, result, args[1]));
    },
  });
  if (name in fs.promises) replace(fs.promises, { [name]: (...args: unknown[]) => promised(name, ...args) });
}

type Data = string | Uint8Array | AsyncIterable<Uint8Array>;

async function writeFile(file: string | { fd: number }, data: Data, options?: unknown): Promise<void> {
  const isWhole = typeof data === "string" || ArrayBuffer.isView(data);
  const whole = isWhole ? data : Buffer.concat(await Array.fromAsync(data, (part) => Buffer.from(part)));
  await promised("writeFile", typeof file === "string" ? file : file.fd, whole, options);
}

async function open(...args: unknown[]): Promise<object> {
  const fd = (await promised("open", ...args)) as number;
  let closing: Promise<unknown> | undefined;
  const close = () => (closing ??= promised("close", fd));
  const method =
    (name: string) =>
    (...rest: unknown[]) =>
      promised(name, closing ? -1 : fd, ...rest);
  const { read, write, fsync } = fs;
  const closeStream = (_fd: number, onClosed: AnyFunction) => void close().then(onClosed, onClosed);
  const streamed = { fd, fs: { read, write, fsync, close: closeStream } };
  return {
    fd,
    close,
    [Symbol.asyncDispose]: close,
    stat: method("fstat"),
    truncate: method("ftruncate"),
    chmod: method("fchmod"),
    sync: method("fsync"),
    datasync: method("fdatasync"),
    readFile: method("readFile"),
    appendFile: method("appendFile"),
    writeFile: (data: Data) => writeFile({ fd }, data),
    read: async (buffer: Buffer, ...rest: unknown[]) => ({
      buffer,
      bytesRead: await method("read")(buffer, ...rest),
    }),
    write: async (...rest: unknown[]) => ({ bytesWritten: await method("write")(...rest) }),
    createReadStream: (options?: object) => fs.createReadStream("", { ...options, ...streamed }),
    createWriteStream: (options?: object) => fs.createWriteStream("", { ...options, ...streamed }),
  };
}

replace(fs.promises, { writeFile, open });
