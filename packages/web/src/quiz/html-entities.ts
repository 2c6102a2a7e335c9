const ENTITIES: Readonly<Record<string, string>> = {
  quot: '"',
  amp: "&",
  apos: "'",
  lt: "<",
  gt: ">",
  rsquo: "’",
  lsquo: "‘",
  ldquo: "“",
  rdquo: "”",
  hellip: "…",
  shy: "",
};
const ACCENTS: Readonly<Record<string, string>> = {
  acute: "\u0301",
  grave: "\u0300",
  circ: "\u0302",
  tilde: "\u0303",
  uml: "\u0308",
  ring: "\u030A",
  cedil: "\u0327",
};

/** Open Trivia DB writes quotes and accents as HTML does. */
export function decoded(text: string): string {
  return text.replaceAll(
    /&(?:#(\d{1,5})|([a-z]+));/gi,
    (whole, code: string | undefined, name: string = "") => {
      const accent = ACCENTS[name.slice(1)];
      if (code) return String.fromCodePoint(Number(code));
      return ENTITIES[name] ?? (accent ? (name.charAt(0) + accent).normalize() : whole);
    },
  );
}
