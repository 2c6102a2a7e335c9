// What can be asked of the book: one tagged union. A command is data; time and log position come with the
// log entry that carries it (see `Entry`), so that every replica decides alike.

import type { PlaceBet } from "../kernel/bets/numbered-bet.ts";
import type { DeclaredCommand } from "./declared.ts";

/** Every command of the book. This is an open list: a release may add to it. */
export type Command = PlaceBet | DeclaredCommand;

/** The names of the commands. This is an open list: a release may add to it. */
export type CommandType = Command["type"];
/** The command of that name, from the open list of commands. */
export type CommandOf<Type extends CommandType> = Extract<Command, { readonly type: Type }>;
