// A rule of the house is declared once. Its bytes, its merge, its check and its row in the audit log follow from that.

import { added, flag, type Layout, needsOf, optional } from "../base/bytes/layout.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { present } from "../base/present.ts";
import type { FieldFault } from "../base/rejected.ts";
import { BOOK_VERSION } from "../base/versions.ts";
import { DEFAULT_RULES } from "../pricing/default-pricing.ts";
import { isIntegerIn } from "../pricing/parameters.ts";
import type { AuditFacts } from "../views.ts";
import type { KernelRules, KernelRulesChange } from "./rules.ts";

/**
 * @template Given the value in a command
 * @template Stored the value in the book
 */
export interface Rule<Given, Stored = Given> {
  readonly layout: Layout<Given | undefined>;
  /** Whether null ends the rule. */
  readonly canEnd?: true;
  /** Fills in the defaults. The fields must come in a fixed order, because rules are hashed as JSON. */
  filled?(given: NonNullable<Given>, version: number): Stored;
  fault?(stored: Stored): FieldFault | undefined;
  /** The facts for the audit log. By default that is the value under the rule's name, with an object as JSON. */
  audit?(stored: Stored, name: string): AuditFacts;
}

/** A declaration for each rule. Their order is that of their bytes in a command, so only append. */
export type RuleDeclarations<Rules, Change> = {
  readonly [Name in keyof Required<Rules> & keyof Change]: Rule<
    Exclude<Change[Name], undefined>,
    NonNullable<Rules[Name]>
  >;
};

export class RuleList<
  Rules extends KernelRules = KernelRules,
  Change extends KernelRulesChange = KernelRulesChange,
> {
  /** The bytes of each rule, in their order. */
  readonly layouts: Readonly<Record<string, Layout<unknown>>>;
  readonly #declarations: Readonly<Record<string, Rule<unknown>>>;
  readonly #stored: readonly string[];
  readonly #checked: readonly string[];

  /**
   * @param storedFirst the book stores these rules in this order, and then all others
   * @param checkedFirst a refusal names the first wrong one of these, and then of all others
   */
  constructor(
    declarations: RuleDeclarations<Rules, Change>,
    storedFirst: readonly (keyof Rules & string)[] = [],
    checkedFirst: readonly (keyof Rules & string)[] = [],
  ) {
    this.#declarations = declarations;
    this.layouts = Object.fromEntries(
      Object.entries(this.#declarations).map(([name, { layout }]) => [name, layout]),
    );
    this.#stored = [...new Set([...storedFirst, ...Object.keys(declarations)])];
    this.#checked = [...new Set([...checkedFirst, ...this.#stored])];
  }

  changed(before: Rules, change: Change, version: number): Rules {
    return this.#gather(this.#stored, (rule, name) => {
      const given: unknown = Reflect.get(change, name);
      if (rule.canEnd === true && given !== undefined && !given) return {};
      const value =
        given === undefined || given === null
          ? Reflect.get(before, name)
          : (rule.filled?.(given, version) ?? given);
      return present(name, value);
    }) as Rules;
  }

  /** Which field of this change a book would refuse, and why. */
  faultOf(change: Change): FieldFault | undefined {
    const rules = this.changed(DEFAULT_RULES as Rules, change, BOOK_VERSION);
    return firstAnswer(this.#checked, (name) => {
      const value: unknown = Reflect.get(rules, name);
      return value === undefined ? undefined : this.#declarations[name]!.fault?.(value);
    });
  }

  /** @param first these rules come first, in this order */
  auditOf(rules: Rules, first: readonly (keyof Rules & string)[]): AuditFacts {
    // The currency never changes.
    const names = [...new Set([...first, ...this.#stored])].filter((name) => name !== "currency");
    return this.#gather(names, (rule, name) => {
      const value: unknown = Reflect.get(rules, name);
      if (value === undefined) return {};
      return (
        rule.audit?.(value, name) ?? { [name]: typeof value === "object" ? JSON.stringify(value) : value }
      );
    }) as AuditFacts;
  }

  #gather(names: readonly string[], fieldsOf: (rule: Rule<unknown>, name: string) => object): object {
    return Object.fromEntries(
      names.flatMap((name) => Object.entries(fieldsOf(this.#declarations[name]!, name))),
    );
  }
}

/** A rule that is on or off, from that version on. */
export function flagRule(since: number): Rule<boolean> {
  return { layout: added(since, flag), audit: (isOn, name) => ({ [name]: String(isOn) }) };
}

export function rangeFault(path: string, value: number, least: number, most: number): FieldFault | undefined {
  return isIntegerIn(value, least, most) ? undefined : { path, message: `must be ${least} to ${most}` };
}

/** A rule that null ends. */
export function orNull<Value>(layout: Layout<Value>): Layout<Value | null> {
  const rule = optional(layout);
  return {
    write: (to, value) => rule.write(to, value ?? undefined),
    read: (from) => rule.read(from) ?? null,
    needs: (value) => needsOf(rule, value ?? undefined),
  };
}
