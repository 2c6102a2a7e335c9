// An extension point against bots, such as proof of work, a captcha or a block list.
import type { FastifyRequest } from "fastify";
import type { Refusal } from "./problem.ts";

/**
 * Runs before registration and login, and before any hashing. It must read its input from headers, because bodies
 * reject unknown fields.
 */
export interface Challenge {
  /** Returns a refusal, or undefined to let the request continue. */
  refuse(request: FastifyRequest, purpose: "register" | "login"): Promise<Refusal | undefined>;
}

/** The default, which refuses nobody. */
export const NO_CHALLENGE: Challenge = { refuse: () => Promise.resolve(undefined) };
