// A preload (`node --import`) for nodes of tests and benches. When the parent dies, standard input closes, and the node
// removes its data and exits.
import { rmSync } from "node:fs";

process.stdin
  .once("close", () => {
    const folder = process.env["QUORUMBOOK_NODE_DATA"];
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
    process.kill(process.pid, "SIGKILL");
  })
  .resume();
// This listener must not keep the process alive.
if ("unref" in process.stdin) process.stdin.unref();
