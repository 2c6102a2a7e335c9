// Repeats a read that lacked a block of the archive, after the node has borrowed it from another member.
import type { FastifyInstance } from "fastify";
import type { Services } from "../services.ts";

/** Call it before the routes are added. A handler of a read must not send anything before it has read all. */
export function retryReads(app: FastifyInstance, { archiveAccess }: Services): void {
  app.addHook("onRoute", (route) => {
    if (route.method !== "GET") return;
    const { handler } = route;
    route.handler = function (request, reply) {
      const again = async (error: unknown): Promise<unknown> =>
        (await archiveAccess.readAgain(error, () => handler.call(this, request, reply))) ?? reply;
      try {
        const answer: unknown = handler.call(this, request, reply);
        return answer instanceof Promise ? answer.catch(again) : answer;
      } catch (error) {
        return again(error);
      }
    };
  });
}
