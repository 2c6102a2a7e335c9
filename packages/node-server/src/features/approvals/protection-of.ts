// What a request stops and holds, by the declaration of its route.
import type { Protection } from "@quorumbook/betting-core/internal";
import type { Request } from "../../security/second-person.ts";
import type { Scene } from "./guarded.ts";
import { orRefusal } from "./lookups.ts";
import { readRequest } from "./read-request.ts";

/** Returns undefined if it protects nothing. A part that the book would refuse holds no money, because it can take none. */
export async function protectionOf(request: Request, scene: Scene): Promise<Protection | undefined> {
  const read = await orRefusal(() => readRequest(request, scene.services));
  if (typeof read === "string") return undefined;
  const { declared, parts } = read;
  const found = [
    await orRefusal(() => scene.services.archiveAccess.read(() => declared.stops?.(parts, scene))),
    await orRefusal(() => scene.services.archiveAccess.read(() => declared.holds?.(parts, scene))),
  ];
  const lists = found
    .flatMap((part) => (typeof part === "object" ? Object.entries<readonly unknown[]>({ ...part }) : []))
    .filter(([, list]) => list.length > 0);
  return lists.length === 0 ? undefined : Object.fromEntries(lists);
}
