// Short names and colours.

const SHORT_NAME_MAX = 24;
export const SHORT_NAME_RULE = `must have 1 to ${SHORT_NAME_MAX} characters`;
/** So many characters fit a price button on a phone. */
const FITS = 13;
const COLOUR = /^#[\da-f]{6}$/i;

/** These are left out one after another, until the name fits. */
const SPARE_WORDS = [
  /^(?:1\. )?(?:[A-Z]{2,3}|Vf[BL]|Club) (?=\S{4})| (?:[A-Z]{0,2}[CK]|CF|SV)$| (?:1[89]\d\d|0\d)\b/g,
  / (?:de|&|and) .+$/g,
  / (?:Wanderers|Hotspur|Albion|Athletic|Argyle|Balompié|Calcio)$/g,
];
const ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ["Manchester", "Man"],
  ["Nottingham", "Nott'm"],
  ["Sheffield", "Sheff"],
  ["United", "Utd"],
  ["Wednesday", "Wed"],
]);
/** A country's last word tells nothing, as in `C. Republic`. */
const COUNTRIES: ReadonlyMap<string, string> = new Map([
  ["Cape Verde Islands", "Cape Verde"],
  ["Central African Republic", "CAR"],
  ["Chinese Taipei", "Taipei"],
  ["Czech Republic", "Czechia"],
  ["Democratic Republic of the Congo", "DR Congo"],
  ["Dominican Republic", "Dominican Rep."],
  ["Equatorial Guinea", "Eq. Guinea"],
  ["Korea Republic", "South Korea"],
  ["Kyrgyz Republic", "Kyrgyzstan"],
  ["Papua New Guinea", "PNG"],
  ["Republic of Ireland", "Ireland"],
  ["Republic of Korea", "South Korea"],
  ["United Arab Emirates", "UAE"],
  ["United States of America", "USA"],
]);
const GROUP = / (?:Women|Ladies|Frauen|W|U\d{1,2})$/;

export function isShortName(text: string): boolean {
  return text !== "" && text.length <= SHORT_NAME_MAX;
}

export function isKit(colours: readonly string[]): boolean {
  return colours.length <= 2 && colours.every((colour) => COLOUR.test(colour));
}

/** The short name of a team that was given none. It keeps the last word, which tells the clubs of one town apart. */
export function shortNameOf(name: string): string {
  const [group = ""] = GROUP.exec(name) ?? [];
  const plain = name.slice(0, name.length - group.length);
  const islands =
    plain.length > FITS && plain.endsWith(" Islands") ? plain.replace(/Islands$/, "Is.") : undefined;
  const country = COUNTRIES.get(plain) ?? islands;
  if (country !== undefined) return country + group;
  const club = SPARE_WORDS.reduce(
    (rest, spare) => (rest.length > FITS ? rest.replace(spare, "") : rest),
    plain,
  );
  const fits = (words: readonly string[]): boolean => words.join(" ").length <= FITS;
  const whole = club.split(" ");
  const words = fits(whole) ? whole : whole.map((word) => ABBREVIATIONS.get(word) ?? word);
  for (let at = 0; at < words.length - 1 && !fits(words); at++) {
    const [initial = "", ...rest] = words[at] ?? "";
    if (rest.length > 1) words[at] = `${initial}.`;
  }
  return words.join(" ") + group;
}
