// Finds what would break a program that was written against a released interface.

import { openListAt } from "./open-lists.ts";
import {
  type Call,
  type Interface,
  type Limits,
  membersOf,
  type ObjectShape,
  type Ref,
  type Shape,
  type Side,
  type Slot,
  wordsOf,
} from "./shape.ts";

/** Only the library makes these, so they may gain members although its functions take them back. */
const MADE_BY_LIBRARY: ReadonlySet<string | undefined> = new Set(["Book", "Commands", "HttpClient"]);

/** The route chooses the type of this answer, so a new route's answer reaches no released program. */
const ANSWER_OF_NEW_ROUTE = /^client QuorumbookClient\.write\(\)\[0\]<accepted>\.value has gained /;

/** Each break once, by an id of its own, with the shortest path at which it was found. */
type Found = Map<string, { readonly path: string; readonly what: string }>;

/**
 * Allowed are new names and routes, new fields in what comes out, new optional fields in what goes in, more values
 * for what only goes in, and new values of an open list.
 *
 * @returns one sentence for each other change
 */
export function breaksBetween(released: Interface, present: Interface): string[] {
  const comparison = new Comparison(released.shapes, present.shapes);
  const found: Found = new Map();
  for (const [name, { ref, side }] of Object.entries(released.names)) {
    const now = present.names[name];
    merge(found, name, now === undefined ? one(name, "is gone") : comparison.of(ref, now.ref, side));
  }
  return [...found.values()]
    .map(({ path, what }) => `${path} ${what}`)
    .filter((line) => !ANSWER_OF_NEW_ROUTE.test(line))
    .toSorted();
}

class Comparison {
  readonly #old: readonly Shape[];
  readonly #new: readonly Shape[];
  readonly #known = new Map<string, Found>();

  constructor(released: readonly Shape[], present: readonly Shape[]) {
    this.#old = released;
    this.#new = present;
  }

  of(before: Ref, after: Ref, side: Side, isOptional = false): Found {
    return this.#once(`${before} ${after} ${side} ${isOptional}`, () => {
      // Whether a field can be absent is compared by itself.
      const given = (shapes: readonly Shape[], ref: Ref): Ref[] =>
        membersOf(shapes, ref).filter((member) => !isOptional || labelOf(shapes, member) !== "undefined");
      const [olds, news] = [given(this.#old, before), given(this.#new, after)];
      const found: Found = new Map();
      const added = new Set(news);
      for (const member of olds) {
        const [best] = news
          .filter((other) => this.#couldBe(member, other, olds.length + news.length > 2))
          .map((other) => ({ other, breaks: this.#ofMember(member, other, side) }))
          .toSorted(
            (a, b) =>
              a.breaks.size - b.breaks.size || Number(added.has(b.other)) - Number(added.has(a.other)),
          );
        const label = labelOf(this.#old, member);
        // Bytes that come out may say that they are not shared, which lets a browser's `Blob` take them.
        if (label === "SharedArrayBuffer" && side !== "in" && best === undefined) continue;
        if (best === undefined) merge(found, "", one(before, `has lost ${label}`));
        else merge(found, olds.length > 1 ? `<${label}>` : "", best.breaks);
        if (best !== undefined) added.delete(best.other);
      }
      for (const member of side === "in" ? [] : added) {
        if (!this.#mayJoin(before, member))
          merge(found, "", one(before, `has gained ${labelOf(this.#new, member)}`));
      }
      return found;
    });
  }

  /** An open list takes new words, but no second meaning of an old one. */
  #mayJoin(list: Ref, member: Ref): boolean {
    const [known, words] = [wordsOf(this.#old, list), wordsOf(this.#new, member)];
    return openListAt(this.#old, list) !== undefined && words.some((word) => !known.includes(word));
  }

  /** A pair that is met again on its own path counts as equal there. */
  #once(key: string, compare: () => Found): Found {
    if (!this.#known.has(key)) this.#known.set(key, new Map()).set(key, compare());
    return this.#known.get(key)!;
  }

  /** Among several alternatives, two objects must share a word in each field that has only words. */
  #couldBe(before: Ref, after: Ref, isAmongSeveral: boolean): boolean {
    const [old, now] = [this.#old[before]!, this.#new[after]!];
    if (old.is !== "object" || now.is !== "object")
      return old.is === now.is && labelOf(this.#old, before) === labelOf(this.#new, after);
    if (!isAmongSeveral) return true;
    return Object.entries(old.fields).every(([name, { ref }]) => {
      if (!membersOf(this.#old, ref).every((member) => this.#old[member]!.is === "word")) return true;
      const field = now.fields[name];
      const words = wordsOf(this.#old, ref);
      return field !== undefined && wordsOf(this.#new, field.ref).some((word) => words.includes(word));
    });
  }

  #ofMember(before: Ref, after: Ref, side: Side): Found {
    return this.#once(`member ${before} ${after} ${side}`, () => {
      const [old, now] = [this.#old[before]!, this.#new[after]!];
      const found: Found = new Map();
      const report = (what: string): void => merge(found, "", one(before, what));
      if (old.is === "object" && now.is === "object") {
        return this.#ofObjects(
          before,
          old,
          now,
          side === "in" && MADE_BY_LIBRARY.has(old.name) ? "out" : side,
        );
      }
      if (old.is === "list" && now.is === "list") {
        merge(found, "[]", this.of(old.of, now.of, side));
        if (old.isReadonly !== now.isReadonly && side === (now.isReadonly ? "out" : "in"))
          report(now.isReadonly ? "has become readonly" : "takes no readonly list any more");
        changedLimits(old.limits, now.limits, side).forEach(report);
      }
      if (old.is === "plain" && now.is === "plain") {
        const [olds = [], news = []] = [old.of, now.of];
        if (olds.length === news.length)
          for (const [at, ref] of olds.entries()) merge(found, `[${at}]`, this.of(ref, news[at]!, side));
        else report(`has ${news.length} parts, not ${olds.length}`);
        changedLimits(old.limits, now.limits, side).forEach(report);
      }
      return found;
    });
  }

  #ofObjects(id: Ref, old: ObjectShape, now: ObjectShape, side: Side): Found {
    const found: Found = new Map();
    for (const name of new Set([...Object.keys(old.fields), ...Object.keys(now.fields)])) {
      const slotIn = ({ fields }: ObjectShape) => (Object.hasOwn(fields, name) ? fields[name] : undefined);
      merge(found, `.${name}`, this.#ofSlots(`${id} ${name}`, slotIn(old), slotIn(now), side));
    }
    if (old.rest !== undefined) {
      const rest = now.rest === undefined ? undefined : { ref: now.rest };
      merge(found, "[key]", this.#ofSlots(`${id} rest`, { ref: old.rest }, rest, side));
    }
    for (const [at, call] of (old.calls ?? []).entries()) {
      const tried = (now.calls ?? []).map((other) => this.#ofCalls(`${id} call ${at}`, call, other, side));
      merge(found, "", tried.toSorted((a, b) => a.size - b.size)[0] ?? one(id, "cannot be called any more"));
    }
    return found;
  }

  #ofCalls(id: string, old: Call, now: Call, side: Side): Found {
    const found: Found = new Map();
    const other = side === "in" ? "out" : "in";
    // A type alone does not tell who makes the call. Its arguments are compared where an exported value leads to it.
    const count = side === "named" || now.isPrivate ? 0 : Math.max(old.takes.length, now.takes.length);
    for (let at = 0; at < count; at++)
      merge(found, `(argument ${at + 1})`, this.#ofSlots(`${id} ${at}`, old.takes[at], now.takes[at], other));
    merge(found, "()", this.of(old.gives, now.gives, side));
    return found;
  }

  #ofSlots(id: string, old: Slot | undefined, now: Slot | undefined, side: Side): Found {
    if (now === undefined) return one(id, "is gone");
    if (side === "in" && !now.isOptional && (old === undefined || old.isOptional))
      return one(id, "has become required");
    if (old === undefined) return new Map();
    if (side !== "in" && now.isOptional && !old.isOptional) return one(id, "has become optional");
    return this.of(old.ref, now.ref, side, old.isOptional ?? now.isOptional);
  }
}

/** A request may allow more, and an answer may promise more. */
function changedLimits(old: Limits = {}, now: Limits = {}, side: Side): string[] {
  if (side === "named") return [];
  const [wide, narrow] = side === "in" ? [now, old] : [old, now];
  return Object.keys(wide).flatMap((name) => {
    const [outer, inner] = [wide[name], narrow[name]];
    const areNumbers = typeof outer === "number" && typeof inner === "number" && name !== "multipleOf";
    const holds = areNumbers ? (/min/i.test(name) ? outer <= inner : outer >= inner) : outer === inner;
    return holds ? [] : `has the ${name} ${now[name] ?? "none"}, not ${old[name] ?? "none"}`;
  });
}

function labelOf(shapes: readonly Shape[], ref: Ref): string {
  const shape = shapes[ref]!;
  if (shape.is === "word") return JSON.stringify(shape.word);
  if (shape.is === "plain") return shape.name;
  if (shape.is !== "object") return `a ${shape.is}`;
  return (
    wordsOf(shapes, ref).slice(0, 3).join("|") ||
    (shape.name ?? `{${Object.keys(shape.fields).slice(0, 3).join()}}`)
  );
}

function one(id: string | Ref, what: string): Found {
  return new Map([[`${id} ${what}`, { path: "", what }]]);
}

function merge(into: Found, step: string, found: Found): void {
  for (const [id, { path, what }] of found) {
    if (step.length + path.length < (into.get(id)?.path.length ?? Infinity))
      into.set(id, { path: step + path, what });
  }
}
