// The linker runs at once for a new mark. The job `links` does later what fails here.
import type { FastifyRequest } from "fastify";
import { messageOf } from "../errors.ts";
import type { Services } from "../services.ts";
import type { UserId } from "../units.ts";

/** The caller's answer is the same whether or not the book hears of it now, and whatever the book says. */
export async function linkNow({ linker }: Services, { log }: FastifyRequest, userId: UserId): Promise<void> {
  await linker
    .link(userId)
    .catch((error: unknown) => log.warn({ reason: messageOf(error), userId }, "a link of accounts waits"));
}
