// A server's description of its routes takes longer to make than an election time-out lasts, so another thread makes it.
// That thread ends at once, and takes the libraries that it has loaded with it.
import { Worker } from "node:worker_threads";

/** What the thread gets of each route. All of it must be plain data. */
export interface DescribedRoute {
  readonly method: string | string[];
  readonly url: string;
  readonly schema: object;
  readonly config?: object;
}

/**
 * Returns a function that gives the description. Its first call starts the thread, and so does a call after a failure.
 *
 * @param program gets the routes as its `workerData`, and posts the description
 */
export function describedInThread<Description>(
  program: URL,
  routes: readonly DescribedRoute[],
): () => Promise<Description> {
  let description: Promise<Description> | undefined;
  return () =>
    (description ??= runThread<Description>(program, routes).catch((error: unknown) => {
      description = undefined;
      throw error;
    }));
}

function runThread<Message>(program: URL, workerData: unknown): Promise<Message> {
  return new Promise((resolve, reject) => {
    new Worker(program, {
      workerData,
      // What the process preloads is not meant for this thread.
      env: { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] ?? "" },
      execArgv: program.pathname.endsWith(".ts") ? ["--conditions=@quorumbook/source"] : [],
      resourceLimits: { maxYoungGenerationSizeMb: 8 },
    })
      .once("message", resolve)
      .once("error", reject)
      .once("exit", () => reject(new Error(`${program.pathname} has ended without a description`)));
  });
}
