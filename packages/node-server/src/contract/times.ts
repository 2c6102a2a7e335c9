// Times between the wire (RFC 3339) and the log (milliseconds).

const RFC_3339 =
  /^(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?(?:[Zz]|([+-])(\d\d):(\d\d))$/;

/**
 * Turns an RFC 3339 date-time into milliseconds since 1970. Other text, impossible dates and earlier ones give undefined.
 * Fractions of a millisecond are dropped.
 */
export function timeFromWire(text: string): number | undefined {
  const match = RFC_3339.exec(text);
  if (match === null) return undefined;
  const [y = 0, mo = 0, d = 0, h = 0, mi = 0, s = 0] = match.slice(1, 7).map(Number);
  const [fraction = "", sign, offsetHour = "0", offsetMinute = "0"] = match.slice(7);
  const [oh, om] = [Number(offsetHour), Number(offsetMinute)];
  if (mo < 1 || mo > 12 || d < 1 || h > 23 || mi > 59 || s > 59 || oh > 23 || om > 59) return undefined;
  const date = new Date(Date.UTC(2000, mo - 1, 1));
  date.setUTCFullYear(y, mo - 1, d);
  if (date.getUTCMonth() !== mo - 1 || date.getUTCDate() !== d) return undefined;
  const local =
    date.getTime() + ((h * 60 + mi) * 60 + s) * 1000 + Number(fraction.padEnd(3, "0").slice(0, 3));
  const offset = (oh * 60 + om) * 60_000;
  const utc = sign === "-" ? local + offset : local - offset;
  return utc >= 0 ? utc : undefined;
}

/** RFC 3339 has no later time. An offset or a match's duration can carry a request's time beyond it. */
const MILLIS_MAX = Date.UTC(9999, 11, 31, 23, 59, 59, 999);

const DAY_MS = 86_400_000;
/** The text of a day is kept until one of this many others takes its place. */
const DAYS_KEPT = 64;
const days = Array.from({ length: DAYS_KEPT }, () => ({ day: 0, text: "1970-01-01T" }));

let lastMillis = 0;
let lastText = new Date(lastMillis).toISOString();

/** Writes a time as RFC 3339 in UTC. The last result is cached, because a batch of entries shares one time. */
export function timeToWire(millis: number): string {
  if (millis !== lastMillis) {
    lastText = textOf(Math.min(Math.trunc(millis), MILLIS_MAX));
    lastMillis = millis;
  }
  return lastText;
}

/** `toISOString` is slow, and the times of a list fall on few days. So it writes only the date. */
function textOf(millis: number): string {
  const day = Math.floor(millis / DAY_MS);
  const kept = days[day & (DAYS_KEPT - 1)]!;
  if (kept.day !== day) [kept.text, kept.day] = [new Date(millis).toISOString().slice(0, -13), day];
  const ofDay = millis - day * DAY_MS;
  const clock = `${digits(ofDay / 3_600_000, 2)}:${digits((ofDay / 60_000) % 60, 2)}:${digits((ofDay / 1_000) % 60, 2)}`;
  return `${kept.text}${clock}.${digits(ofDay % 1_000, 3)}Z`;
}

function digits(value: number, length: number): string {
  return String(Math.floor(value)).padStart(length, "0");
}
