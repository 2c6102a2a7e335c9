// A second admin confirms the request of the first, by the same command with `--approval`.
import { isDeepStrictEqual } from "node:util";
import { type Approval, readApproval } from "@quorumbook/client";

/**
 * Sends a request. If it needs two admins and one of the approvals is for it, sends it again with that. The book's
 * refusal says which one fits, because a command may send other requests first.
 */
export async function sendApproved(
  send: (init: RequestInit) => Promise<Response>,
  path: string,
  init: RequestInit,
  approvals: readonly string[],
): Promise<Response> {
  const ofPayment = approvals.find((text) => isThisPayment(readApproval(text), path, init));
  if (ofPayment !== undefined) return await send(withHeader(init, ofPayment));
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
  return await send(withHeader(init, approval));
}

/**
 * The role `cashier` needs approvals for writes that an admin may make alone, such as a claim. No refusal asks
 * the admin for the approval then. That admin would write in their own name, and the request would stay in the inbox.
 */
function isThisPayment(asked: Approval | null, path: string, { method, body }: RequestInit): boolean {
  if (asked === null || typeof body !== "string" || !path.startsWith("/api/admin/payments")) return false;
  return asked.method === method && asked.path === path && isDeepStrictEqual(asked.body, JSON.parse(body));
}

function withHeader(init: RequestInit, approval: string): RequestInit {
  const headers = new Headers(init.headers);
  headers.set("book-approval", approval);
  return { ...init, headers };
}

function isSameRequest(one: Approval | null, other: Approval): boolean {
  if (one?.digest !== undefined && other.digest !== undefined) return one.digest === other.digest;
  return one?.path === other.path && isDeepStrictEqual(one.body, other.body);
}
