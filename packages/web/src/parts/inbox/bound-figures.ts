// An approval holds only for the figures that its author saw, which it names by their hashes.
import type { Approval } from "@quorumbook/client";
import type { Summary } from "../staff/summary.tsx";

type Results = readonly Approval["body"][];

/** Whether the request is bound to other figures than these. The book would refuse it then. */
export function hasChanged({ body, previewHashes }: Approval, { previewHashes: now = [] }: Summary): boolean {
  const bound = previewHashes ?? ((body["results"] ?? [body]) as Results).map((each) => each["previewHash"]);
  return now.some((hash, place) => hash !== null && hash !== bound[place]);
}

/** The body that asks for exactly these figures. */
export function bodyFor({ body }: Pick<Approval, "body">, { previewHashes: now = [] }: Summary): object {
  const bound = (each: object, place: number) => ({ ...each, previewHash: now[place] ?? undefined });
  const results = body["results"] as Results | undefined;
  return results ? { ...body, results: results.map(bound) } : bound(body, 0);
}
