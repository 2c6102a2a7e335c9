// Reads a command from plain JavaScript that has mistakes: a number as text, a null, a fraction, a missing field.
//
// Such a command may already stand in a log, so it gets an answer and never stops the replay. Each mistake is read as it
// was meant, left for the book's rules to judge, or refused. `released-behaviour.test.ts` compares that with the releases.

import { type Misfit, mendShape } from "./mend-shape.ts";
import { NOT_NEGATIVE, type ShapeFault, shapeFault, WHOLE } from "./shape-fault.ts";
import { SINCE } from "../kernel/base/versions.ts";
import type { Command } from "../all-features/commands.ts";
import { fieldFault, MONEY, ODDS, shapeOf, TIME } from "./check-command.ts";

export interface Reading {
  readonly command: Command;
  /** The mistake for which the command must be refused. */
  readonly refused?: ShapeFault | undefined;
  /** The first mistake that the book's rules judge. */
  readonly left?: ShapeFault | undefined;
}

/** The money that a command moves. Other sums are bounds. */
const MOVED = /^\.(?:amount|stake|openingBankroll|welcomeBalance)$/;
/** The texts and lists with which early books coped, whatever they were. */
const UNCHECKED =
  /^(?:resumeGame|voidBets|reportFeed)\.(?:actor|reason|name)$|^storeSegment|\.(?:colours|versions$|previewHash|reference|pricing\.odds$)/;

/** @param version that of the book which decides the command */
export function readMistakes(given: Command, version: number): Reading {
  const first = fieldFault(given);
  if (first === undefined) return { command: given };
  if (isPlainNumber(first)) return { command: given, left: first };
  const { type } = given;
  const isEarly = version < SINCE.mistakesRead;
  let [refused, left]: (ShapeFault | undefined)[] = [];
  const command = mendShape(shapeOf(type), given, (misfit) => {
    if (!(isEarly && isLeftInEarlyBooks(type, misfit))) {
      const meant = (isEarly ? wholeCents(misfit) : undefined) ?? meantBy(given, misfit);
      if (meant !== misfit.value && fits(misfit, meant)) return meant;
      if (!isLeftToRules(type, misfit)) refused ??= misfit;
    }
    left ??= misfit;
    return misfit.value;
  }) as Command;
  return { command, refused, left };
}

/** The command as it was meant, for bytes. A product such as `0.07 * 10_000` is the whole number next to it. */
export function asMeant(given: Command): Command {
  return mendShape(shapeOf(given.type), given, (misfit) => {
    const { value } = misfit;
    const isNearlyWhole = typeof value === "number" && Math.abs(value - Math.round(value)) < 1e-6;
    const meant = isNearlyWhole ? Math.round(value) : meantBy(given, misfit);
    return fits(misfit, meant) ? meant : value;
  }) as Command;
}

/** Returns the value itself if it has no single meaning. */
function meantBy(command: Command, { kind, path, value, isOptional }: Misfit): unknown {
  if (value === null && isOptional) return undefined;
  const isMissing = value === undefined || value === null;
  switch (kind) {
    case "whole":
    case "signed":
      if (typeof value === "string") return /^-?\d+$/.test(value) ? Number(value) : value;
      if (!isMissing) return TIME.test(path) ? Math.floor(Number(value)) : value;
      return path === ".from" || (path === ".price" && Reflect.get(command, "accept") === "any") ? 0 : value;
    case "text":
      return Number.isSafeInteger(value) ? String(value) : value;
    case "flag":
      if (value === 1 || value === "true") return true;
      return isMissing || value === 0 || value === "false" ? false : value;
    case "word":
      if (!isMissing || path !== ".accept" || !command.type.startsWith("place")) return value;
      return Reflect.get(command, "minOdds") > 0 ? "any" : "better";
    case "fields":
    case "list":
    case "optional":
    case "parts":
      return value;
    default:
      return kind satisfies never;
  }
}

function fits({ kind, isOptional }: Misfit, meant: unknown): boolean {
  if (meant === undefined) return isOptional;
  if (kind === "whole" || kind === "signed") return shapeFault({ shape: { is: kind } }, meant) === undefined;
  return meant !== null;
}

/** The rules refuse such a number if it is out of range. Of money, odds and times they trust the type. */
function isPlainNumber({ path, value, wanted }: ShapeFault): boolean {
  const isOfRange = typeof value === "number" && (wanted === WHOLE || wanted === NOT_NEGATIVE);
  return isOfRange && ![ODDS, MONEY, TIME].some((names) => names.test(path));
}

function isLeftToRules(type: Command["type"], misfit: Misfit): boolean {
  const { path, value, kind } = misfit;
  if (isPlainNumber(misfit)) return true;
  if (typeof value !== "number" || kind !== "whole" || !Number.isFinite(value)) return false;
  if (!MOVED.test(path)) return value > 0 || ODDS.test(path);
  // The rules refuse such a stake as too small, and such a sum takes money out of the house.
  return Number.isInteger(value) && (type === "placeBet" || type === "addBankroll");
}

/** Early books took numbers, flags and words unchecked, and their logs must lead to the same decisions again. */
function isLeftInEarlyBooks(type: Command["type"], { kind, path, value }: Misfit): boolean {
  if (MOVED.test(path)) return false;
  // These broke the book.
  if (typeof value === "string" && path.endsWith("Id")) return false;
  if (value === undefined && /\.(?:startsAt|phase|pricing\.odds\[\d+\])$/.test(path)) return false;
  return ["whole", "signed", "flag", "word"].includes(kind) || UNCHECKED.test(type + path);
}

/** Early books took a fraction of a cent, and lost count. A refusal would take that bet or payment out of their log. */
function wholeCents({ path, value }: Misfit): number | undefined {
  if (!MOVED.test(path) || typeof value !== "number" || !(value >= 1 && Number.isFinite(value)))
    return undefined;
  return path === ".stake" ? Math.floor(value) : Math.round(value);
}
