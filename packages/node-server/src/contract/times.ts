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

let lastMillis = 0;
let lastText = new Date(lastMillis).toISOString();

/** Writes a time as RFC 3339 in UTC. The last result is cached, because a batch of entries shares one time. */
export function timeToWire(millis: number): string {
  if (millis !== lastMillis) {
    lastText = new Date(Math.min(millis, MILLIS_MAX)).toISOString();
    lastMillis = millis;
  }
  return lastText;
}
