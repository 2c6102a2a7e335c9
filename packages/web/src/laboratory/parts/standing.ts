import type { Standing } from "../../parts/cluster-picture/ring.tsx";
import type { NodeView } from "../model/views.ts";

/** A node's look in the picture, and the word for it. */
export function standingOf({ state, role }: NodeView): { standing: Standing; word: string } {
  if (state === "paused") return { standing: "paused", word: "paused" };
  if (role === undefined) return { standing: "down", word: state === "halted" ? "halted" : "dead" };
  return role === "pre-candidate"
    ? { standing: "candidate", word: "asking" }
    : { standing: role, word: role };
}
