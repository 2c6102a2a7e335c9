// The product has two threads. One is started from a file, and the other from its text.
import threads from "node:worker_threads";
import { PulseThread } from "../stand-ins/pulse-thread.ts";
import { SqliteThread } from "../stand-ins/sqlite-thread.ts";

function Worker(program: URL | string, options: ConstructorParameters<typeof SqliteThread>[1]): object {
  return typeof program === "string" ? new PulseThread(program) : new SqliteThread(program, options);
}

Reflect.set(threads, "Worker", Worker);
