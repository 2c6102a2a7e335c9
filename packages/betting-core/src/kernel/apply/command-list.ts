// The commands of a book, and what follows from their declarations.

import { needsOf } from "../base/bytes/layout.ts";
import { isBet, type PlaceBet } from "../bets/numbered-bet.ts";
import { KEY_ID_SINCE } from "../bets/plain-bet-layout.ts";
import type { KernelState } from "../state.ts";
import type { AnyCommand, CommandDeclaration, KeyLifetime, Subject } from "./declaration.ts";

/** The declaration of any command but the bet. */
export type Declared<State, Command extends AnyCommand> = CommandDeclaration<
  State,
  Exclude<Command, PlaceBet>,
  object,
  boolean
>;

/** A command's place is its type byte. The bet has no declaration, and `undefined` keeps the place of a command that the book lacks. */
type Listed = { readonly type: string } | "placeBet" | undefined;

export class CommandList<State = KernelState, Command extends AnyCommand = AnyCommand> {
  readonly #list: readonly Listed[];
  readonly #places: ReadonlyMap<string | undefined, number>;

  constructor(list: readonly Listed[]) {
    this.#list = list;
    this.#places = new Map(list.map((_, place) => [this.typeAt(place), place]));
  }

  get length(): number {
    return this.#list.length;
  }

  has(type: string): boolean {
    return this.#places.has(type);
  }

  /** The type byte of a command, in the log and in the records of keys. */
  byteOf(type: Command["type"]): number {
    return this.#places.get(type) as number;
  }

  typeAt(byte: number): Command["type"] | undefined {
    const listed = this.#list[byte];
    return listed === "placeBet" ? listed : listed?.type;
  }

  declarationOf(type: Exclude<Command, PlaceBet>["type"]): Declared<State, Command> {
    return this.#list[this.byteOf(type)] as Declared<State, Command>;
  }

  /** The least version of the book that takes this command. `openBook` needs none, because it sets the version. */
  versionNeeded(command: Command): number {
    return command.type === "openBook" ? 1 : this.versionUsedBy(command);
  }

  /** The version that brought the newest part of this command. */
  versionUsedBy(command: AnyCommand): number {
    if (isBet(command)) return command.keyId === undefined ? 1 : KEY_ID_SINCE;
    const { since, body } = this.#anyOf(command);
    return Math.max(since, needsOf(body, command));
  }

  keyLifetimeOf(command: AnyCommand, version: number): KeyLifetime {
    if (isBet(command)) return "permanent";
    const { keyLifetime } = this.#anyOf(command);
    return typeof keyLifetime === "string" ? keyLifetime : keyLifetime(command, version);
  }

  keyRowOf(command: AnyCommand): Declared<State, AnyCommand>["keyRow"] {
    return isBet(command) ? undefined : this.#anyOf(command).keyRow;
  }

  /** The games, bets and fixtures that a command needs in memory. */
  subjectsOf(command: AnyCommand): readonly Subject[] {
    if (isBet(command)) return [{ gameId: command.gameId }];
    const declaration = this.#anyOf(command);
    return declaration.ifArchived === undefined ? [] : declaration.subjects(command);
  }

  countsAs(command: { readonly type: string }): "bet" | "housekeeping" | undefined {
    return command.type === "placeBet" ? "bet" : this.#anyOf(command).countsAs;
  }

  #anyOf({ type }: { readonly type: string }): Declared<State, AnyCommand> {
    return this.#list[this.byteOf(type)] as Declared<State, AnyCommand>;
  }
}
