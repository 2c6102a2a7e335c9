// The program of the thread that has the SQLite file. It imports no package, so that it stays small.
//
// `node:sqlite` blocks during every sync and scan, which would delay bets in the same process. This thread acknowledges
// a commit only after its sync, and after a failed sync the auth server stops. A session renewal is one message, and
// concurrent renewals share a sync. Other transactions need an event-loop iteration for each statement, so a rush of
// bets slows logins.
import { runInNewContext } from "node:vm";
import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import type { FileOptions, Request } from "./messages.ts";
import { SqliteFile } from "./sqlite-file.ts";
import { Turns } from "./turns.ts";

const AFTER_START_MS = 30_000;

const port = parentPort;
if (port === null) throw new Error("this program runs only as a thread of auth-server");

const turns = new Turns(new SqliteFile(workerData as FileOptions), (answer) => port.postMessage(answer, []));
port.on("message", (first: Request) => {
  // All that has come during the last sync can share the next one.
  const requests = [first];
  for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port))
    requests.push(next.message as Request);
  turns.serve(requests);
});

// A thread's start leaves 3 MiB that V8 would keep. Once the launcher gives memory back, a new context has `gc`.
setTimeout(() => {
  runInNewContext('globalThis.gc?.({ type: "major", execution: "sync", flavor: "last-resort" })');
}, AFTER_START_MS);
