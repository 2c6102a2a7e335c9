// Steps that many routes share.
import {
  type CommandOf,
  type CommandType,
  type Rejection,
  type UnixMillis,
  unixMillis,
} from "@quorumbook/betting-core";
import type { FastifyReply } from "fastify";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Services } from "../services.ts";
import { rejectionProblem } from "../views/rejection-problem.ts";
import { accepted } from "./request-hooks.ts";

export const ADMIN_READ = { access: "admin" } as const;
export const ADMIN_WRITE = { access: "admin", key: "optional" } as const;

/**
 * Submits a command and returns its outcome.
 *
 * @throws ProblemError if the book or the log refuses it
 */
export async function write<Type extends CommandType>(
  { gateway }: Services,
  reply: FastifyReply,
  command: CommandOf<Type>,
) {
  return accepted(reply, await gateway.submit<Type>(command, reply.request.deadline));
}

export function refused(rejection: Rejection): ProblemError {
  return new ProblemError(rejectionProblem(rejection));
}

/** The time that an entry would get now. The book's own time stands still while nothing is logged. */
export function logTime({ log, machine }: Services): UnixMillis {
  return unixMillis(Math.max(Math.floor(log.now()), machine.book.at));
}
