// Replaces texts by numbered aliases. Equal texts get the same alias, and an alias has no letter of its text.

import { competitionKeyOf, readLeague, teamKeyOf } from "../markets/name-keys.ts";
import { isPlaceholder } from "../markets/placeholders.ts";
import { bookWords } from "./book-words.ts";

const OUTCOME_KEY = /^opt\d\d?$/;
const GRADE = /^\d\d?\/\d\d?$/;
const HASH = /^[\da-f]{16}$/;
/** The rules check the form of book ids, lasting ids, seeds and secrets. */
const HEXADECIMAL = /^([\da-f]{16}|[\da-f]{64})(-\d{1,15})?$/;

/** The rules read these fields. A text in one stays only if it has the field's form. */
const KEPT: ReadonlyMap<string, RegExp> = new Map([
  ["code", /^[A-Z]{3}$/],
  ["colours", /^#[\da-f]{6}$/i],
  ["grade", GRADE],
  ["grades", GRADE],
  // The key of a declined proposal has only a fixture's id, and a time or facts.
  ["declined", /^\d+ (?:\d+|(?:final|halfTime|abandoned|postponed)\b.*)$/],
  ["group", /^(women)? ?(u\d\d?|youth)?$/],
  ["season", /^(19|20)\d\d(\/\d\d)?$/],
  ["plan", HASH],
  ["previewHash", HASH],
  ["singlesHash", HASH],
]);

export class Aliases {
  readonly #words = bookWords();
  readonly #aliases = new Map<string, string>();
  /** How many spellings of each name there have been. */
  readonly #spellings = new Map<string, number>();

  /** Each text that was replaced so far, with its alias. */
  get all(): ReadonlyMap<string, string> {
    return this.#aliases;
  }

  /** A copy of plain data, with every text replaced. */
  in<Value>(value: Value, field = ""): Value {
    if (typeof value === "string") return (KEPT.get(field)?.test(value) ? value : this.of(value)) as Value;
    if (Array.isArray(value)) return value.map((item: unknown) => this.in(item, field)) as Value;
    if (typeof value !== "object" || value === null) return value;
    const fields = Object.entries(value).map(([name, each]: [string, unknown]) => [
      name,
      this.in(each, name),
    ]);
    return Object.fromEntries(fields) as Value;
  }

  of(text: string): string {
    return this.#aliasOf(text, () => {
      const [, digits, number = ""] = HEXADECIMAL.exec(text) ?? [];
      if (digits === undefined) return `x${this.#aliases.size}`;
      return number === ""
        ? this.#aliases.size.toString(16).padStart(digits.length, "0")
        : this.of(digits) + number;
    });
  }

  /** Gives a text this alias, unless it has one. */
  set(text: string, alias: string): void {
    this.#aliasOf(text, () => alias);
  }

  /** The book finds a team by the key of its name. So the key of the alias must be the alias of the key. */
  addTeam(name: string): void {
    const { key, group } = teamKeyOf(name);
    this.#aliasOf(name, () =>
      isPlaceholder(name) ? `tbd ${this.#aliases.size}` : this.#spelling(name, key, group),
    );
  }

  addCompetition(name: string): void {
    const { key, group } = competitionKeyOf(name);
    this.set(key, `x${this.#aliases.size} ${group}`.trim());
    this.#aliasOf(name, () => this.#spelling(name, key, readLeague(name).season ?? ""));
  }

  /** A key leaves dots out, so they keep the spellings of one name apart. */
  #spelling(name: string, key: string, suffix: string): string {
    if (name === key) return this.of(key);
    const count = (this.#spellings.get(key) ?? 0) + 1;
    this.#spellings.set(key, count);
    return `${this.of(key)}${".".repeat(count)} ${suffix}`.trim();
  }

  #aliasOf(text: string, make: () => string): string {
    if (text === "" || this.#words.has(text) || OUTCOME_KEY.test(text)) return text;
    const alias = this.#aliases.get(text) ?? make();
    this.#aliases.set(text, alias);
    return alias;
  }
}
