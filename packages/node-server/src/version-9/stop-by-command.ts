// The book does not stop the markets of a request whose protection it lacks. So the node suspends them with ordinary commands.
import {
  type Applied,
  type Command,
  type CommandType,
  gameId,
  type GameView,
  SYSTEM,
} from "@quorumbook/betting-core";
import { OUT_OF_DATE } from "@quorumbook/betting-core/internal";
import { logTime } from "../http/route-steps.ts";
import type { BettingStateMachine } from "../replication/book/betting-state-machine.ts";
import { PRICED_BY_TIME } from "../replication/book/command-gateway.ts";
import type { SiteServices } from "../services/site-services.ts";
import type { SubmitWatcher } from "./watch-commands.ts";

/** It differs from the book's own reason, because only these markets need a command to open again. */
const REASON = "Waiting for a result to be confirmed";
/** So many commands wait for their commit at once. */
const BATCH = 50;

/** An expiry is not among these, so the markets then stay suspended until a trader resumes them. */
const ENDERS: ReadonlySet<CommandType> = new Set([
  "decideApproval",
  "reportFeed",
  "declineProposal",
  "setControl",
]);
const OPENERS: ReadonlySet<CommandType> = new Set([
  "askApproval",
  "changeFixture",
  "putFixture",
  "rescheduleGame",
  "resumeGame",
  "setModel",
]);

export class StopByCommand implements SubmitWatcher {
  readonly #services: () => SiteServices;
  readonly #stoppedBefore = new WeakMap<Command, ReadonlySet<number>>();
  /** Counts the applied commands that can have opened a market or filed a request, whichever node has sent them. */
  #openings = 0;
  #openingsFollowed: number | undefined;

  constructor(machine: BettingStateMachine, services: () => SiteServices) {
    this.#services = services;
    machine.listen({
      onApplied: ({ command }) => {
        if (OPENERS.has(command.type)) this.#openings++;
      },
      onRestored: () => this.#openings++,
    });
  }

  before(command: Command): Promise<void> | undefined {
    if (this.#openingsFollowed !== this.#openings && PRICED_BY_TIME.has(command.type)) return this.#catchUp();
    if (!ENDERS.has(command.type)) return undefined;
    const { protections } = this.#services();
    const note = (): undefined =>
      void this.#stoppedBefore.set(command, protections.gamesStoppedBy(protections.all()));
    return protections.refresh()?.then(note, note) ?? note();
  }

  /** The command itself has succeeded. If this fails, the next of these commands tries again. */
  after(command: Command, { outcome }: Applied): Promise<void> | undefined {
    if (outcome.status !== "accepted" || !(ENDERS.has(command.type) || OPENERS.has(command.type)))
      return undefined;
    return this.#follow(this.#stoppedBefore.get(command) ?? new Set()).catch((error: unknown) =>
      this.#services().warn(
        `The markets of a waiting result could not be suspended or reopened: ${String(error)}`,
      ),
    );
  }

  /**
   * `after` misses what a node of 2.0.0 sends, and what the end of the emergency stop reopens. So this comes before a
   * node's first bet, and before the next one after each such command.
   */
  #catchUp(): Promise<void> | undefined {
    const { protections } = this.#services();
    const openings = this.#openings;
    const finish = (): undefined => void (this.#openingsFollowed = openings);
    const working = protections.refresh();
    if (working === undefined && protections.unenforced().length === 0) return finish();
    return Promise.resolve(working)
      .then(() => this.#follow(new Set()))
      .then(finish);
  }

  async #follow(before: ReadonlySet<number>): Promise<void> {
    const { protections, machine, gateway } = this.#services();
    await protections.refresh();
    const views = (ids: Iterable<number>): GameView[] =>
      [...ids].flatMap((id) => machine.book.game(gameId(id)) ?? []);
    const toStop = views(protections.gamesStoppedBy(protections.unenforced())).filter(
      ({ status, reason }) => status === "open" || (status === "suspended" && reason === OUT_OF_DATE),
    );
    const stillStopped = before.size === 0 ? before : protections.gamesStoppedBy(protections.all());
    const toOpen = views([...before].filter((id) => !stillStopped.has(id))).filter((game) =>
      this.#mayOpen(game),
    );
    const commands: Command[] = [
      ...toStop.map(
        ({ id }) => ({ type: "suspendGame", actor: SYSTEM, gameId: id, reason: REASON }) as const,
      ),
      ...toOpen.map(({ id }) => ({ type: "resumeGame", actor: SYSTEM, gameId: id }) as const),
    ];
    while (commands.length > 0)
      await Promise.all(commands.splice(0, BATCH).map((one) => gateway.submitUnwatched(one)));
  }

  /** Nothing can outdate the prices of a match in play here, so a trader must resume it. */
  #mayOpen({ status, reason, fixtureId }: GameView): boolean {
    const services = this.#services();
    if (status !== "suspended" || reason !== REASON || services.emergencyStop.pulledAt !== undefined)
      return false;
    const match = fixtureId === undefined ? undefined : services.machine.book.fixture(fixtureId);
    return match === undefined || (!match.suspension && !match.live && match.startsAt > logTime(services));
  }
}
