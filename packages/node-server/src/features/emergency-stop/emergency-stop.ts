// Pulls and ends the emergency stop, which is a rule of the book.
import { type GameId, type Rejection, SYSTEM, type UserId } from "@quorumbook/betting-core";
import { SINCE } from "@quorumbook/betting-core/internal";
import { type Item, itemOf, minuteOf } from "@quorumbook/server-kit";
import { ProblemError } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";
import type { BettingStateMachine } from "../../replication/book/betting-state-machine.ts";
import type { CommandGateway } from "../../replication/book/command-gateway.ts";
import type { RecordedEmergencyStop } from "../../version-9/emergency-stop.ts";

export interface Pulled {
  /** How many matches are suspended now. */
  readonly fixtures: number;
  /** The suspended games without a match. */
  readonly games: readonly GameId[];
  /** Whether the book has recorded the stop. */
  readonly isLasting: boolean;
}

export interface Ending {
  readonly actor: UserId;
  readonly byKey?: true;
  /** A stop that was pulled after this entry stays. */
  readonly seenIndex: number;
  readonly reason?: string;
  /** The stop stays if anybody else has pulled it. */
  readonly ifOnlyBy?: string;
}

export class EmergencyStop {
  readonly #machine: BettingStateMachine;
  readonly #gateway: CommandGateway;
  readonly #recorded: RecordedEmergencyStop;

  constructor(machine: BettingStateMachine, gateway: CommandGateway, recorded: RecordedEmergencyStop) {
    this.#machine = machine;
    this.#gateway = gateway;
    this.#recorded = recorded;
  }

  /** @param owner the id of the user or the key that may end it, besides the admins */
  async pull(
    reason?: string,
    asker: { readonly actor: UserId; readonly key?: string } = { actor: SYSTEM },
    owner: string = asker.actor,
  ): Promise<Pulled> {
    if (this.#machine.version < SINCE.stops) {
      const { fixtures, games, isLasting } = await this.#recorded.pull(reason, asker.actor, owner);
      // The book may have gone to version 10 meanwhile, and then reads no record any more.
      if (this.#machine.version < SINCE.stops) {
        // Opening an open account changes nothing, but the book keeps its key for a day.
        if (asker.key !== undefined && isLasting)
          await this.#gateway.submit({ type: "openAccount", ...asker });
        return { fixtures: fixtures.length, games: games.map(({ id }) => id), isLasting };
      }
    }
    const command = {
      type: "pullEmergencyStop",
      ...asker,
      owner,
      ...(reason !== undefined && { reason }),
    } as const;
    const { outcome } = await this.#gateway.submit<"pullEmergencyStop">(command);
    if (outcome.status === "rejected") throw refusalOf(outcome.rejection);
    return { ...this.covered, isLasting: true };
  }

  /**
   * @returns how many matches, and games without one, had no other stop that somebody must end. It is undefined if no such
   * stop stands, and "foreign" if somebody else has pulled it.
   */
  async end(ending: Ending): Promise<{ fixtures: number; games: number } | "foreign" | undefined> {
    const { seenIndex, reason, ifOnlyBy, ...author } = ending;
    if (this.#machine.version < SINCE.stops) {
      if (this.pulledAt !== undefined && ifOnlyBy !== undefined && !this.isOnlyBy(ifOnlyBy)) return "foreign";
      return await this.#recorded.end(author, seenIndex, reason);
    }
    if (this.pulledAt === undefined) return undefined;
    const freed = this.#machine.book.stops.underEmergencyAlone(author.byKey === true);
    const { outcome } = await this.#gateway.submit<"endEmergencyStop">({
      type: "endEmergencyStop",
      ...ending,
    });
    if (outcome.status !== "rejected")
      return outcome.status === "accepted" && outcome.changed ? freed : undefined;
    if (outcome.rejection.code === "taken_over") return "foreign";
    throw refusalOf(outcome.rejection);
  }

  /** When the stop was first pulled, unless it has ended. */
  get pulledAt(): number | undefined {
    return this.#isRecorded ? this.#recorded.pulledAt : this.#machine.book.stops.emergency()?.since;
  }

  get reason(): string {
    return this.#isRecorded ? this.#recorded.reason : (this.#machine.book.stops.emergency()?.reason ?? "");
  }

  get covered(): Pick<Pulled, "fixtures" | "games"> {
    const { stops } = this.#machine.book;
    if (stops.emergency() === undefined) return { fixtures: 0, games: [] };
    const { fixtures, gameIds } = stops.onOffer();
    return { fixtures, games: gameIds };
  }

  /** Whether nobody else has pulled the stop that stands. */
  isOnlyBy(owner: string): boolean {
    if (this.#isRecorded) return this.#recorded.isOnlyBy(owner);
    return this.#machine.book.stops.emergency()?.owners.every((each) => each === owner) ?? false;
  }

  findings(): Item[] {
    const { pulledAt } = this;
    if (pulledAt === undefined) return [];
    const effect =
      this.#isRecorded && this.#recorded.isEnding
        ? "Its end was interrupted, so some markets are still suspended"
        : "New markets are suspended too";
    return [
      itemOf(
        "emergency-stop",
        `The emergency stop of ${minuteOf(pulledAt)} stands. ${effect}.`,
        "Once the reason is gone, end it in the console, or sign in and run quorumbook resume --all.",
      ),
    ];
  }

  get #isRecorded(): boolean {
    return this.#machine.book.version < SINCE.stops;
  }
}

function refusalOf(rejection: Rejection): ProblemError {
  return new ProblemError(rejectionProblem(rejection));
}
