import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { BrokenLaw, type Law } from "./laws.ts";
import { Host } from "./runtime/host.ts";
import "./runtime/install.ts";
import { after, note, World, type WorldOptions } from "./runtime/world.ts";

const MINUTES_MAX = 30;

export interface PlayOptions
  extends Pick<WorldOptions, "seed" | "plants" | "release" | "onNote" | "onMessage"> {
  readonly keepsFiles: boolean;
  /** It counts as passed if it lasts so many simulated seconds. */
  readonly untilSeconds?: number | undefined;
}

export interface Outcome {
  /** Undefined if it has passed. */
  readonly failure: string | undefined;
  readonly law: Law | undefined;
  /** The planted faults that it has reached, the rarest first, since that is the likeliest cause of a failure. */
  readonly reached: readonly string[];
  readonly seconds: number;
  readonly trace: string;
}

/** Plays a life or a story in a new world. */
export async function play(script: () => Promise<void>, options: PlayOptions): Promise<Outcome> {
  const folder = mkdtempSync(join(existsSync("/dev/shm") ? "/dev/shm" : tmpdir(), "quorumbook-world-"));
  const world = World.begin({
    ...options,
    folder,
    onCrash({ host, argv }, error) {
      const evidence = `"${argv.slice(2).join(" ")}" on ${host.name} throws ${inspect(error)}`;
      world.end(host === street ? error : new BrokenLaw("no crash", evidence));
    },
  });
  // The operator and the customers are here.
  const street = new Host("street");
  street.spawn("script", async () => {
    after(MINUTES_MAX * 60_000, () => world.end(new Error(`it has not ended within ${MINUTES_MAX} minutes`)));
    if (options.untilSeconds !== undefined) after(options.untilSeconds * 1_000, () => world.end());
    await script();
    world.end();
  });
  const failure = await world.play();
  if (options.keepsFiles) note("world", `The disks, with all logs, are in ${folder}`);
  else rmSync(folder, { recursive: true });
  return {
    failure: describe(failure),
    law: failure instanceof BrokenLaw ? failure.law : undefined,
    reached: [...world.reached].toSorted(([, a], [, b]) => a - b).map(([name]) => name),
    seconds: world.now / 1_000,
    trace: `${world.messages} messages, trace ${world.trace.toString(16)}`,
  };
}

function describe(failure: unknown): string | undefined {
  if (failure instanceof BrokenLaw) return failure.message;
  return failure === undefined ? undefined : ((failure as Error).stack ?? inspect(failure));
}
