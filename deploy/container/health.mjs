// The image's health check. It exits with 0 while the book can take a bet, and otherwise says why not.
import { existsSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";

// A fenced book stays ready, so that its staff can still read it.
if (existsSync(join(process.env.QUORUMBOOK_DATA || "data", "node1", "ended")))
  fail("a restored book has replaced this one");

// Node's global agent would ask the outbound proxy, which cannot reach this address.
get(`http://127.0.0.1:${process.env.PORT || 8080}/api/ready`, { agent: false }, ({ statusCode }) => {
  if (statusCode !== 200) fail(`/api/ready responds with ${statusCode}`);
  process.exit(0);
}).on("error", ({ message }) => fail(message));

function fail(reason) {
  process.stderr.write(`${reason}. Run quorumbook check in this container\n`);
  process.exit(1);
}
