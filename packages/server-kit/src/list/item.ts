// One item on the list of what needs a person. Today shows that list, `quorumbook check` prints it, and alarms come from it.
import type { Finding } from "./finding.ts";
import type { Item } from "./item-schema.ts";
import { type Kind, type KindDeclaration, KINDS, LEVELS } from "./kinds.ts";

/**
 * @param text says what is wrong
 * @param remedy names the button or command that mends it
 * @param name tells this item from the others of its kind
 */
export function itemOf(kind: Kind, text: string, remedy: string, name: string | number = ""): Item {
  const { level, id, effect, manual, screen, isAdvice = level === "advice" }: KindDeclaration = KINDS[kind];
  return {
    subject: id.slice(0, id.indexOf(":")) as Item["subject"],
    id: id.replace("*", () => String(name)),
    isProblem: level === "fault",
    text,
    remedy,
    kind,
    level,
    effect,
    manual: `docs/${manual}`,
    ...(screen !== undefined && { screen }),
    ...(isAdvice && { isDismissed: false }),
  };
}

/** Programs that read `findings` expect only problems and notes. */
export function sentItems(items: readonly Item[]): { findings: Finding[]; items: Item[] } {
  const findings = items
    .filter(({ level }) => level === "fault" || level === "note")
    .map(({ subject, id, isProblem, text, remedy }) => ({ subject, id, isProblem, text, remedy }));
  return { findings, items: [...items] };
}

/** Whoever works from the top mends a cause before its consequences. */
export function byUrgency(items: readonly Item[]): Item[] {
  const kinds = Object.keys(KINDS);
  return items.toSorted(
    (a, b) =>
      LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) || kinds.indexOf(a.kind) - kinds.indexOf(b.kind),
  );
}
