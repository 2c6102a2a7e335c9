import type { Random } from "../runtime.ts";

/** A unique name: 128 random bits in hex. */
export function randomName(random: Random): string {
  return Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, "0")).join("");
}
