// A stand-in for auth-server: the server and its create-admin command, as far as a supervisor sees them.
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { until } from "../../src/lib/until.ts";

if (process.argv[2] === "create-admin") {
  const username = process.argv[4] ?? "";
  // If a test names a file here, the command creates it and waits until the test removes it.
  const hold = process.env["STAND_IN_HOLD"];
  if (hold !== undefined) {
    writeFileSync(hold, "");
    await until(() => !existsSync(hold), 30_000);
  }
  if (new RegExp(process.env["STAND_IN_TAKEN"] ?? "^$").test(username)) {
    process.stderr.write(`auth-server: the name ${username} is taken\n`);
    process.exitCode = 1;
  } else {
    process.stdout.write(`${JSON.stringify({ username, password: "a stand-in's password" })}\n`);
  }
} else {
  // If a test names a file here, the server listens only once that exists.
  const mayListen = process.env["STAND_IN_LISTEN"];
  if (mayListen !== undefined) await until(() => existsSync(mayListen), 100_000);
  const server = createServer((request, response) => {
    if (request.url === "/readyz") return response.end("ok");
    response.writeHead(200, { "content-type": "application/json" });
    return response.end(JSON.stringify({ server: "auth", url: request.url, headers: request.headers }));
  });
  server.listen(Number(process.env["QUORUMBOOK_AUTH_PORT"]), process.env["QUORUMBOOK_HOST"]);
  process.on("SIGTERM", () => {
    server.close(() => process.exit(0));
    server.closeAllConnections();
  });
}
