// Rules from a request or from `QUORUMBOOK_RULES`, as the book takes them.
import { minorUnits, type RulesChange, rulesFault } from "@quorumbook/betting-core";
import { ConfigError } from "@quorumbook/server-kit";
import { isAmbiguousZone, zoneNamed } from "@quorumbook/server-kit/text";
import { invalidField } from "../../contract/invalid-field.ts";
import { compileGuard } from "../../contract/validation.ts";
import { wirePricing } from "../games/wire-pricing.ts";
import { NewRules } from "./schemas.ts";

type Rules = Omit<NewRules, "version" | "hadCashier" | "payUrl" | "seasonGame" | "pointsOnly">;

export function rulesChange({ welcome, stakeMin, pricing, allowance, ...others }: Rules): RulesChange {
  const wrong = zoneFault(others);
  if (wrong !== undefined) throw invalidField(`/${wrong.path}`, wrong.message);
  return {
    ...others,
    ...(welcome !== undefined && {
      welcome: { amount: minorUnits(welcome.amount), stakeFirst: welcome.stakeFirst ?? true },
    }),
    ...(stakeMin !== undefined && { stakeMin: minorUnits(stakeMin) }),
    ...(pricing !== undefined && { pricing: wirePricing(pricing, "/pricing") }),
    ...(allowance !== undefined && {
      allowance: allowance && { ...allowance, amount: minorUnits(allowance.amount) },
    }),
  };
}

/** @throws ConfigError that names the field at fault */
export function readRules(variable: string, json: string): RulesChange {
  if (json === "") return {};
  const value = parse(variable, json);
  const guard = compileGuard(NewRules);
  const fault = guard.accepts(value)
    ? (zoneFault(value) ?? rulesFault(changeIn(value)))
    : guard.errors(value)[0];
  if (fault !== undefined) throw new ConfigError(variable, `${fault.path} ${fault.message}`.trim());
  return changeIn(value as NewRules);
}

/** The book knows no calendar, so the node tests the zone. */
function zoneFault({ timeZone }: Pick<Rules, "timeZone">): { path: string; message: string } | undefined {
  return timeZone === undefined || zoneNamed(timeZone) !== undefined
    ? undefined
    : { path: "timeZone", message: `must be a time zone such as Europe/Rome, not "${timeZone}"` };
}

/** Why a book cannot take this zone. One that has it already keeps it, so that its days do not move. */
export function newZoneFault(timeZone: string | undefined, present?: string): string | undefined {
  return timeZone !== undefined && timeZone !== present && isAmbiguousZone(timeZone)
    ? `must name a place such as Europe/London, because "${timeZone}" stands for several time zones`
    : undefined;
}

/** A copy of `GET /api/rules` also has some fields that are no rules. */
function changeIn({
  version: _version,
  hadCashier: _hadCashier,
  payUrl: _payUrl,
  seasonGame: _game,
  pointsOnly: _pointsOnly,
  ...rules
}: NewRules): RulesChange {
  return rulesChange(rules);
}

function parse(variable: string, json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new ConfigError(
      variable,
      `must be JSON such as {"currency":{"code":"EUR","exponent":2}}, but is ${json}`,
    );
  }
}
