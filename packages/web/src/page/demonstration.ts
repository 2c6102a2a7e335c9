// Finds out whether the matches are those of a demonstration, and lets a guest bet there after one press.
import { computed, effect, signal } from "@preact/signals";
import { type DemoInfo, newKey, type Problem } from "@quorumbook/client";
import { fixtures, hasFirstScreen, http, session } from "./client.ts";
import { clubs } from "../colours/crest.ts";

export const isSimulated = computed(() => fixtures.all.value.some(({ ref }) => ref.startsWith("demo:")));

/** Whether anybody may kill the leader; null until the demonstration has answered. */
const isOpen = signal<boolean | null>(null);
export const isOpenDemo = computed(() => isOpen.value === true);

/** The list waits for that answer, so that the strip above it moves nothing. */
export const isListReady = computed(
  () => hasFirstScreen.value && (!isSimulated.value || isOpen.value !== null),
);

export function followDemonstration(): void {
  effect(() => {
    if (isSimulated.value) void readInfo();
  });
}

async function readInfo(): Promise<void> {
  const answer = await http.get<DemoInfo>("/api/demo/info");
  if (answer.ok) clubs.value = new Map([...clubs.peek(), ...Object.entries(answer.value.clubs)]);
  isOpen.value = answer.ok && answer.value.open;
}

/** Opens an account whose password nobody knows. The welcome gift is its money. */
export function joinAsGuest(): Promise<Problem | null> {
  return session.register(`guest-${newKey().replace(/\W/g, "").slice(0, 6).toLowerCase()}`, newKey());
}

/** Nobody knows the password of such an account. */
export function isDemoGuest(username: string): boolean {
  return isOpenDemo.value && /^guest-\w{6}$/.test(username);
}
