// What a command asks, as bytes: everything but actor and key. One layout a type, fields in the order written here.

import type {
  AcceptPolicy,
  Category,
  Command,
  CommandOf,
  CommandType,
  Draw,
  Envelope,
  Limits,
  LimitWindows,
  PlaceBet,
  Pricing,
  PricingStrategyName,
  Verdict,
} from "../commands.ts";
import { declarationOf, type DeclaredType, isDeclared, isDeclaredType } from "./declared.ts";
import { CodecError } from "../base/errors.ts";
import { present } from "../base/present.ts";
import { POLICIES } from "../base/codes.ts";
import {
  AMOUNT_MAX,
  BASIS_POINTS,
  type BetId,
  type GameId,
  type MinorUnits,
  type Odds,
  ODDS_MAX,
  ODDS_SCALE,
  OUTCOMES_MAX,
  trusted,
  type UnixMillis,
} from "../base/units.ts";
import { versionNeeded } from "./version-needed.ts";
import type { ByteReader } from "../base/bytes/byte-reader.ts";
import { ByteWriter } from "../base/bytes/byte-writer.ts";
import { LABEL_MAX, REASON_MAX, WORD_MAX } from "../base/bytes/layout.ts";
import { NEW_BODIES, NEW_FIELDS, NEW_FIELDS_MARK, type NewType, STRATEGIES } from "./version-2-layouts.ts";

/** More than a draw allows, so that the book can give the refusal. */
const PARTIES_MAX = 32;

const CATEGORIES: readonly Category[] = ["real", "virtual"];

type OldType = Exclude<CommandType, NewType | DeclaredType>;

const scratch = new ByteWriter();

export function encodeBody(command: Command): Uint8Array {
  writeBody(scratch.clear(), command);
  return scratch.take();
}

export function writeBody(to: ByteWriter, command: Command): void {
  if (isDeclared(command)) return declarationOf(command.type).body.write(to, command);
  if (isNew(command.type)) {
    NEW_BODIES[command.type].write(to, command);
    return;
  }
  writeOldBody(to, command as CommandOf<OldType>);
  const hasNewFields = command.type === "openBook" ? command.rules !== undefined : versionNeeded(command) > 1;
  if (hasNewFields) NEW_FIELDS[command.type]?.write(to.byte(NEW_FIELDS_MARK), command);
}

export function readBody(from: ByteReader, type: CommandType, envelope: Envelope): Command {
  if (isDeclaredType(type)) return { type, ...envelope, ...declarationOf(type).body.read(from) } as Command;
  if (isNew(type)) return { type, ...envelope, ...NEW_BODIES[type].read(from) } as Command;
  const old = readOldBody(from, type, envelope);
  if (from.peek() !== NEW_FIELDS_MARK || !(type in NEW_FIELDS)) return old;
  from.byte();
  const command = { ...old, ...NEW_FIELDS[type]?.read(from) };
  // Grades take the place of the winner, which is written empty.
  if ("grades" in command) Reflect.deleteProperty(command, "winner");
  return command;
}

function isNew(type: CommandType): type is NewType {
  return type in NEW_BODIES;
}

function endsOldBody(from: ByteReader): boolean {
  return from.done || from.peek() === NEW_FIELDS_MARK;
}

function writeOldBody(to: ByteWriter, command: CommandOf<OldType>): void {
  switch (command.type) {
    case "openBook":
      to.integer(command.openingBankroll).integer(command.welcomeBalance);
      to.byte(command.refuseUnsafePricing ? 1 : 0);
      return;
    case "deposit":
    case "withdraw":
      to.integer(command.amount);
      return;
    case "createGame":
      to.text(command.question).byte(CATEGORIES.indexOf(command.category)).byte(command.outcomes.length);
      for (const label of command.outcomes) to.text(label);
      to.optional(command.startsAt).optional(command.closesAt);
      writePricing(to, command.pricing);
      if (command.draw !== undefined) writeDraw(to, command.draw);
      return;
    case "voidBet":
      to.integer(command.betId)
        .text(command.reason)
        .byte(command.force === true ? 1 : 0);
      return;
    case "withdrawOutcome":
      to.integer(command.gameId)
        .text(command.outcome)
        .text(command.reason)
        .byte(command.force === true ? 1 : 0);
      return;
    case "cashOut":
      to.integer(command.betId).integer(command.price).byte(POLICIES.indexOf(command.accept));
      return;
    case "revealSeed":
      to.integer(command.gameId).text(command.seed);
      return;
    case "placeBet":
      to.integer(command.gameId).text(command.outcome).integer(command.stake).integer(command.odds);
      to.byte(POLICIES.indexOf(command.accept)).optional(command.minOdds);
      return;
    case "suspendGame":
    case "resumeGame":
    case "closeGame":
    case "voidGame":
      to.integer(command.gameId).optionalText(command.reason);
      return;
    case "settleGame":
      to.integer(command.gameId)
        .text(command.winner ?? "")
        .optionalText(command.previewHash);
      writeVerdict(to, command);
      return;
    case "resettleGame":
      to.integer(command.gameId)
        .text(command.winner ?? "")
        .text(command.reason);
      writeVerdict(to, command);
      return;
    case "setLimits":
      writeWindows(to, command.limits.deposit);
      writeWindows(to, command.limits.stake);
      writeWindows(to, command.limits.loss);
      to.optional(command.limits.excludedUntil);
      return;
    case "addBankroll":
      to.integer(command.amount).text(command.reason);
      return;
    case "openAccount":
    case "expire":
      return;
    default:
      command satisfies never;
  }
}

function readOldBody(from: ByteReader, type: OldType, envelope: Envelope): Command {
  switch (type) {
    case "openBook":
      return {
        type,
        ...envelope,
        openingBankroll: money(from.integer()),
        welcomeBalance: money(from.integer(AMOUNT_MAX)),
        refuseUnsafePricing: from.choice(2) === 1,
      };
    case "openAccount":
    case "expire":
      return { type, ...envelope };
    case "deposit":
    case "withdraw":
      return { type, ...envelope, amount: amount(from) };
    case "createGame":
      return {
        type,
        ...envelope,
        question: from.text(LABEL_MAX, 1),
        category: CATEGORIES[from.choice(CATEGORIES.length)] as Category,
        outcomes: readList(from, () => from.text(LABEL_MAX, 1)),
        ...present("startsAt", time(from.optional())),
        ...present("closesAt", time(from.optional())),
        pricing: readPricing(from),
        // A command without a draw ends here.
        ...(endsOldBody(from) ? {} : { draw: readDraw(from) }),
      };
    case "voidBet":
      return {
        type,
        ...envelope,
        betId: trusted<BetId>(from.integer(Number.MAX_SAFE_INTEGER, 1)),
        reason: from.text(REASON_MAX),
        ...(from.choice(2) === 1 ? { force: true } : {}),
      };
    case "withdrawOutcome":
      return {
        type,
        ...envelope,
        gameId: game(from),
        outcome: from.text(WORD_MAX),
        reason: from.text(REASON_MAX),
        ...(from.choice(2) === 1 ? { force: true } : {}),
      };
    case "cashOut":
      return {
        type,
        ...envelope,
        betId: trusted<BetId>(from.integer(Number.MAX_SAFE_INTEGER, 1)),
        price: money(from.integer(Number.MAX_SAFE_INTEGER, 1)),
        accept: POLICIES[from.choice(POLICIES.length)] as AcceptPolicy,
      };
    case "revealSeed":
      return { type, ...envelope, gameId: game(from), seed: from.text(WORD_MAX) };
    case "placeBet":
      return readBet(from, envelope);
    case "suspendGame":
    case "resumeGame":
    case "closeGame":
    case "voidGame":
      return { type, ...envelope, gameId: game(from), ...present("reason", from.optionalText(REASON_MAX)) };
    case "settleGame": {
      const gameId = game(from);
      const winner = from.text(WORD_MAX);
      const previewHash = present("previewHash", from.optionalText(WORD_MAX));
      return { type, ...envelope, gameId, ...previewHash, ...readVerdict(from, winner) };
    }
    case "resettleGame": {
      const gameId = game(from);
      const winner = from.text(WORD_MAX);
      const reason = from.text(REASON_MAX);
      return { type, ...envelope, gameId, reason, ...readVerdict(from, winner) };
    }
    case "setLimits":
      return { type, ...envelope, limits: readLimits(from) };
    case "addBankroll":
      return { type, ...envelope, amount: amount(from), reason: from.text(REASON_MAX) };
    default:
      return type satisfies never;
  }
}

/** Field by field: spreading takes five times as long, and every node reads every bet. */
function readBet(from: ByteReader, { actor, key }: Envelope): PlaceBet {
  const type = "placeBet";
  const gameId = game(from);
  const outcome = from.text(WORD_MAX);
  const stake = amount(from);
  const odds = trusted<Odds>(from.integer(ODDS_MAX, 1));
  const accept = POLICIES[from.choice(POLICIES.length)] as AcceptPolicy;
  const minOdds = from.optional(ODDS_MAX, 1);
  const bet: PlaceBet =
    key === undefined
      ? { type, actor, gameId, outcome, stake, odds, accept }
      : { type, actor, key, gameId, outcome, stake, odds, accept };
  return minOdds === undefined ? bet : { ...bet, minOdds: trusted<Odds>(minOdds) };
}

function writePricing(to: ByteWriter, pricing: Partial<Pricing>): void {
  const { strategy = "ratio/pre", virtualStake = 0, commissionBp = 0, margin = 0, tick = 0 } = pricing;
  to.byte(STRATEGIES.indexOf(strategy)).integer(virtualStake).integer(commissionBp);
  to.integer(margin)
    .integer(tick)
    .byte(pricing.prior?.length ?? 0);
  for (const chance of pricing.prior ?? []) to.integer(chance);
}

function readPricing(from: ByteReader): Pricing {
  const pricing: Pricing = {
    strategy: STRATEGIES[from.choice(STRATEGIES.length)] as PricingStrategyName,
    virtualStake: money(from.integer(AMOUNT_MAX)),
    commissionBp: from.integer(BASIS_POINTS),
    margin: money(from.integer(AMOUNT_MAX)),
    tick: from.integer(ODDS_SCALE),
  };
  const prior = readList(from, () => from.integer(BASIS_POINTS));
  return prior.length === 0 ? pricing : { ...pricing, prior };
}

/** A dead heat or a push is appended: the number of winners (0 for a push), then their keys. */
function writeVerdict(to: ByteWriter, { winner, winners = [], push, grades }: Verdict): void {
  if (winner !== undefined || grades !== undefined) return;
  if (push !== true && winners.length === 0) throw new RangeError("winners must not be empty");
  to.byte(push === true ? 0 : winners.length);
  for (const key of winners) to.text(key);
}

function readVerdict(from: ByteReader, winner: string): Verdict {
  if (endsOldBody(from)) return { winner };
  const winners = readList(from, () => from.text(WORD_MAX));
  if (winner !== "") throw new CodecError("CODEC_MALFORMED", "a verdict has both winner and winners");
  return winners.length === 0 ? { push: true } : { winners };
}

function writeDraw(to: ByteWriter, { commitments, revealBy }: Draw): void {
  to.byte(commitments.length);
  for (const commitment of commitments) to.text(commitment);
  to.integer(revealBy);
}

function readDraw(from: ByteReader): Draw {
  const commitments = Array.from({ length: from.choice(PARTIES_MAX + 1) }, () => from.text(WORD_MAX));
  return { commitments, revealBy: trusted<UnixMillis>(from.integer()) };
}

function writeWindows(to: ByteWriter, { day, week, month }: LimitWindows): void {
  to.optional(day).optional(week).optional(month);
}

function readLimits(from: ByteReader): Limits {
  const deposit = readWindows(from);
  const stake = readWindows(from);
  const loss = readWindows(from);
  return { deposit, stake, loss, ...present("excludedUntil", time(from.optional())) };
}

function readWindows(from: ByteReader): LimitWindows {
  return {
    ...present("day", from.optional(AMOUNT_MAX) as MinorUnits | undefined),
    ...present("week", from.optional(AMOUNT_MAX) as MinorUnits | undefined),
    ...present("month", from.optional(AMOUNT_MAX) as MinorUnits | undefined),
  };
}

function readList<Item>(from: ByteReader, item: () => Item): Item[] {
  return Array.from({ length: from.choice(OUTCOMES_MAX + 1) }, item);
}

function amount(from: ByteReader): MinorUnits {
  return money(from.integer(AMOUNT_MAX, 1));
}

function game(from: ByteReader): GameId {
  return trusted<GameId>(from.integer(Number.MAX_SAFE_INTEGER, 1));
}

function money(value: number): MinorUnits {
  return trusted<MinorUnits>(value);
}

function time(value: number | undefined): UnixMillis | undefined {
  return value === undefined ? undefined : trusted<UnixMillis>(value);
}
