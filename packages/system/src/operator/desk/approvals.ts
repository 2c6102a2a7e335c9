// A second admin confirms the request of the first, by the same command with `--approval`.
import { isDeepStrictEqual } from "node:util";
import { type Approval, readApproval } from "@quorumbook/client";

/**
 * Sends a request. If it needs two admins and one of the approvals is for it, sends it again with that. The book's
 * refusal says which one fits, because a command may send other requests first.
 */
export async function sendApproved(
  send: (init: RequestInit) => Promise<Response>,
  init: RequestInit,
  approvals: readonly string[],
): Promise<Response> {
  const response = await send(init);
  if (response.status !== 403 || approvals.length === 0) return response;
  const refusal = (await response
    .clone()
    .json()
    .catch(() => ({}))) as { approval?: string; detail?: string };
  const own = readApproval(refusal.approval ?? "");
  if (own === null) return response;
  const approval = approvals.find((text) => isSameRequest(readApproval(text), own));
  if (approval === undefined) {
    const detail = `The approval is for a different request, or the preview has changed since. ${refusal.detail}`;
    return new Response(JSON.stringify({ ...refusal, detail }), response);
  }
  const headers = new Headers(init.headers);
  headers.set("book-approval", approval);
  return await send({ ...init, headers });
}

function isSameRequest(one: Approval | null, other: Approval): boolean {
  if (one?.digest !== undefined && other.digest !== undefined) return one.digest === other.digest;
  return one?.path === other.path && isDeepStrictEqual(one.body, other.body);
}
