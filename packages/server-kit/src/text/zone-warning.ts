/** The engine takes these abbreviations, but each for one place of several: BST for Bangladesh, EST for Panama. */
const AMBIGUOUS = /^(?!GMT|UCT|[CEMW]ET)[a-z]{2}t$/i;

/** Says which zone an ambiguous name is read as. Undefined for a clear name, and for one that is no zone. */
export function zoneWarning(timeZone: string | undefined): string | undefined {
  if (timeZone === undefined || !AMBIGUOUS.test(timeZone)) return undefined;
  try {
    const used = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
    return `The time zone ${timeZone} is ambiguous, and is read as ${used}. Name a place instead, such as Europe/London.`;
  } catch {
    return undefined;
  }
}
