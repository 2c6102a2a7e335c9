// Connects the book's events to the open sockets, with the real clock.
import type { FastifyBaseLogger } from "fastify";
import type { Services } from "../services/all-services.ts";
import { Broadcaster } from "../socket/broadcaster.ts";

export function createBroadcaster(services: Services, logger: FastifyBaseLogger): Broadcaster {
  const clock = {
    now: () => performance.now(),
    after: (ms: number, then: () => void) => {
      const timer = setTimeout(then, ms);
      return () => clearTimeout(timer);
    },
  };
  const broadcaster = new Broadcaster(services, clock, (error) =>
    logger.error({ err: error }, "failed to broadcast an entry to clients"),
  );
  services.machine.listen({
    onApplied({ command }) {
      // A guard can void the token of an open socket.
      if (command.type === "setGuards") for (const session of broadcaster.sessions) session.revoke();
    },
    onRestored: () => undefined,
  });
  return broadcaster;
}
