// Each program writes its log in the form that it was released with. This reads all of them as one.
export const LEVELS = ["debug", "info", "warn", "error", "fatal"] as const;
export type Level = (typeof LEVELS)[number];

export interface LogLine {
  /** In milliseconds since 1970. A stray line, as of a stack trace, has none. */
  readonly time: number | undefined;
  readonly level: Level;
  /** The program that wrote it. */
  readonly part: string;
  readonly message: string;
  /** The other fields of the line. */
  readonly facts: Readonly<Record<string, unknown>>;
}

/** The feeds write plain text. */
const TIMED_TEXT = /^(\d{4}-\S+Z) (.*)$/;

/** The auth server says the second before it has a logger. */
const PLAIN_WARNING = /^\S+: (?:warning|waiting for the database): /;

export function readLogLine(part: string, text: string): LogLine {
  const fields = fieldsOf(text);
  if (fields === undefined) {
    const [, time, message = text] = TIMED_TEXT.exec(text) ?? [];
    const level = PLAIN_WARNING.test(message) ? "warn" : "info";
    return { time: timeOf(time), level, part, message, facts: {} };
  }
  const { time, ts: seconds, level, msg, ...facts } = fields;
  const cause = (facts["err"] as Partial<Error> | undefined)?.message ?? facts["reason"] ?? facts["error"];
  const [words = "", why = ""] = [msg, cause].filter((one) => typeof one === "string");
  return {
    time: timeOf(typeof seconds === "number" ? seconds * 1_000 : time),
    // At each start and stop, Caddy warns of what we have asked for. Its real troubles are errors.
    level: part === "caddy" && level === "warn" ? "info" : levelOf(level),
    part,
    message: why === "" || why.startsWith(words) ? words : `${words}: ${why}`,
    facts,
  };
}

export function formatLogLine(line: LogLine): string {
  return `${new Date(line.time ?? 0).toISOString()} ${line.level.padEnd(5)} ${line.part}: ${wordsOf(line)}`;
}

/** A message may quote a stranger, so no control character reaches the terminal. */
export function wordsOf({ message }: LogLine): string {
  return message.replaceAll(/\p{Cc}+ */gu, " ");
}

function fieldsOf(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return text.startsWith("{") ? (JSON.parse(text) as Record<string, unknown>) : undefined;
  } catch {
    // A full disk can cut a line short.
    return undefined;
  }
}

function timeOf(given: unknown): number | undefined {
  if (typeof given !== "number" && typeof given !== "string") return undefined;
  return new Date(given).getTime() || undefined;
}

/** pino counts its levels in tens, from 20 for `debug`. */
function levelOf(given: unknown): Level {
  if (typeof given === "number") return LEVELS[given / 10 - 2] ?? "debug";
  return LEVELS.find((level) => level === given) ?? "info";
}
