import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:tls";

const RAFT_PORT = 8101;

/** Reads a machine's id from its certificate. `/api/cluster` would not do, because another machine may answer it. */
export async function nodeIdAt(host: string, port = RAFT_PORT): Promise<string> {
  const socket = connect({ host, port, rejectUnauthorized: false });
  await once(socket, "secureConnect");
  const { subjectaltname = "" } = socket.getPeerCertificate();
  socket.destroy();
  return /^DNS:(.+)$/.exec(subjectaltname)?.[1] ?? assert.fail(`${host}:${port} names no node`);
}
