// Names of teams and competitions, and the refs that are made from them.

/** Sources add and drop these words from one week to the next. */
const CLUB_WORDS = new Set(["fc", "afc", "cf", "sc", "and"]);
const REF = /^[\w.~:/-]{1,64}$/;

function wordsOf(name: string): string[] {
  const plain = name.normalize("NFD").replaceAll(/(?<=\p{Script=Latin})\p{M}+|[.'’]/gu, "");
  return plain.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [name];
}

/** `Aston Villa FC` and `aston villa` have one key. */
export function nameKey(name: string): string {
  const words = wordsOf(name);
  const telling = words.filter((word) => !CLUB_WORDS.has(word));
  return (telling.length > 0 ? telling : words).join("-");
}

/** The id itself if it fits a ref, and otherwise its hash. */
export function refOfId(id: string): string {
  return REF.test(id) ? id : `id-${hash(id)}`;
}

/** A ref for a match without an id: `cup/north/south/2027-08-14`. */
export function madeRef(competition: string, participants: readonly string[], day: string): string {
  const ref = [competition, ...participants].map(nameKey).join("/");
  if (REF.test(`${ref}/${day}`)) return `${ref}/${day}`;
  return `${ref.replaceAll(/[^\w/-]/g, "").slice(0, 36)}~${hash(ref)}/${day}`;
}

/** FNV-1a with 64 bits. Refs are stored, so this must never change. */
function hash(text: string): string {
  let value = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) {
    value = BigInt.asUintN(64, (value ^ BigInt(byte)) * 0x100000001b3n);
  }
  return value.toString(16).padStart(16, "0");
}
