// The `approval` of a `second_person_required` refusal: one admin's request, for another admin to confirm.
import { GUARDED_ROUTES } from "./guarded-routes.ts";
import type { Problem } from "./problem.ts";

/** A request that waits for a second admin. */
export interface Approval {
  /** The id of the admin who asked. */
  readonly by: string;
  /** The program's key that asked in the admin's name. */
  readonly byKey?: { readonly id: number; readonly name: string };
  /** Why this request needs two admins, unless all requests to its route do. */
  readonly why?: string;
  readonly method: "POST" | "PUT" | "PATCH";
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** Set if the request was too long for its approval. `body` is empty then, so the second admin needs the same file. */
  readonly lacksBody?: true;
  /** Two approvals with the same digest are for the same request. */
  readonly digest?: string;
  /**
   * The `previewHash` to which the node has bound each result of the request, in their order. It is absent if the request's
   * own hashes are the bound ones.
   */
  readonly previewHashes?: readonly string[];
  readonly expiresAt: string;
}

/** What the request has taken from the book, as the node writes it. */
interface Effect {
  readonly fields?: { readonly previewHash?: unknown };
  readonly previewHashes?: unknown;
}

/** A link can make an admin send only these requests. */
function isGuarded(request: string): boolean {
  return GUARDED_ROUTES.some((route) =>
    new RegExp(`^${route.replaceAll(/:\w+/g, "[\\w-]+")}(\\?[\\w=&]*)?$`).test(request),
  );
}

/** The request in an approval, or null if the text is not one. Only a node can check the signature. */
export function readApproval(text: string): Approval | null {
  try {
    const [, payload = "", longBody] = /^([\w-]+)\.[\w-]+(?:~(.+))?$/.exec(text) ?? [];
    const bytes = Uint8Array.from(
      atob(payload.replaceAll("-", "+").replaceAll("_", "/")),
      (byte) => byte.codePointAt(0) ?? 0,
    );
    const asked = JSON.parse(new TextDecoder().decode(bytes)) as Partial<Approval> & {
      readonly effect?: Effect;
    };
    const previewHashes = hashesIn(asked.effect ?? {});
    const { by, byKey, why, method, path, digest, expiresAt } = asked;
    const body: unknown = longBody === undefined ? asked.body : JSON.parse(decodeURIComponent(longBody));
    if (typeof path !== "string" || method === undefined) return null;
    if (!isGuarded(`${method} ${path}`)) return null;
    const lacksBody = body === undefined && typeof digest === "string";
    if (typeof by !== "string" || !(lacksBody || (typeof body === "object" && body !== null))) return null;
    if (typeof expiresAt !== "string" || Number.isNaN(Date.parse(expiresAt))) return null;
    return {
      by,
      ...(byKey && { byKey: { id: byKey.id, name: byKey.name } }),
      ...(typeof why === "string" && { why }),
      method,
      path,
      body: (body ?? {}) as Approval["body"],
      ...(lacksBody && { lacksBody }),
      ...(typeof digest === "string" && { digest }),
      ...(previewHashes && { previewHashes }),
      expiresAt,
    };
  } catch {
    return null;
  }
}

function hashesIn({ fields, previewHashes }: Effect): string[] | undefined {
  if (typeof fields?.previewHash === "string") return [fields.previewHash];
  if (typeof previewHashes !== "string") return undefined;
  const digits = Array.from(atob(previewHashes), (byte) =>
    byte.codePointAt(0)?.toString(16).padStart(2, "0"),
  );
  return digits.join("").match(/.{16}/g) ?? [];
}

/** The part of a whole approval that goes into the header `Book-Approval`. */
export function signedPart(approval: string): string {
  return approval.replace(/~.*/, "");
}

/** Adds the fact `wholeApproval` to the refusal of a long request: its approval with the body, for a link. */
export function withWholeApproval(problem: Problem, body: unknown): Problem {
  const { approval } = problem.facts;
  if (typeof approval !== "string" || body === undefined || readApproval(approval)?.lacksBody !== true)
    return problem;
  const wholeApproval = `${approval}~${encodeURIComponent(JSON.stringify(body))}`;
  return { ...problem, facts: { ...problem.facts, wholeApproval } };
}
