// Picks the lines of the servers' logs that belong on the launcher's output too. Repeats stay in the files.
import { formatLogLine, readLogLine } from "./log-line.ts";

/** The limits below hold for this long, and then begin again. */
const PERIOD_MS = 600_000;
/** Warnings are of one kind if they differ only in their numbers. */
const OF_A_KIND_MAX = 3;
const WARNINGS_MAX = 100;
const LINE_LENGTH_MAX = 1_000;
/** Most lines need not be parsed. */
const MAY_WARN = /"level":(?:40|50|"warn"|"error")|: (?:warning|waiting for the database): /;

export type OnLogged = (part: string, text: string) => void;

/** A fatal error is left out, because the launcher reports the end of a server itself. */
export function warningsTo(show: (line: string) => void, now = () => performance.now()): OnLogged {
  let shown: { readonly words: string; readonly kind: string }[] = [];
  let since = now();
  return (part, text) => {
    if (!MAY_WARN.test(text)) return;
    if (now() - since >= PERIOD_MS) [shown, since] = [[], now()];
    const line = readLogLine(part, text.trim());
    if (shown.length === WARNINGS_MAX || (line.level !== "warn" && line.level !== "error")) return;
    const words = line.message.slice(0, LINE_LENGTH_MAX);
    const kind = `${part} ${words.replaceAll(/\d+/g, "")}`;
    const alike = shown.filter((one) => one.kind === kind);
    if (alike.length === OF_A_KIND_MAX || alike.some((one) => one.words === words)) return;
    shown.push({ words, kind });
    show(formatLogLine({ ...line, time: line.time ?? Date.now(), message: words }));
    if (shown.length === WARNINGS_MAX) show("for some minutes, further warnings go only to the logs");
  };
}
