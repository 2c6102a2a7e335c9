import { computed, signal } from "@preact/signals";
import type { flagsOf } from "../colours/flags.ts";
import { fixtures } from "./client.ts";
import { hasRounds } from "./has-rounds.ts";

const loaded = signal<{ readonly flagsOf: typeof flagsOf }>();
let isAsked = false;
let flags: ReadonlyMap<string, string> = new Map();

/** The flags of the national teams on the page. Only a club or a tournament loads the code that finds them. */
export const teamFlags = computed(() => {
  const all = fixtures.all.value;
  if (!isAsked && all.some(({ group, neutral }) => group !== undefined || neutral === true || hasRounds())) {
    isAsked = true;
    // Without it, the teams keep their shields.
    import("../colours/flags.ts").then((module) => (loaded.value = module), console.warn);
  }
  const found = [...(loaded.value?.flagsOf(all) ?? [])];
  // A new map would draw every crest again at each goal.
  if (found.length !== flags.size || found.some(([name]) => !flags.has(name))) flags = new Map(found);
  return flags;
});
