// Only auth-server knows which accounts share an address or a passport. If it lacks the book's address, the leader fetches
// its questions, and answers them as the routes would. So no setting decides whether an exclusion covers a second account.
import { type UserId, userId } from "@quorumbook/betting-core";
import { AUTH_SERVER, type Job, type PersonAnswer, type PersonQuestion } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { compileGuard } from "../../contract/validation.ts";
import { logTime } from "../../http/route-steps.ts";
import { Deadline } from "../../replication/log/deadline.ts";
import type { PostToAuth } from "../../security/auth-link.ts";
import type { BookServices } from "../../services/book-services.ts";

/** Somebody may be waiting for the answer, and one question usually leads to the next. */
const ASK_EVERY_MS = 250;
const BUSY_MS = 10;
const VISIT_MS_MAX = 1_000;

const Id = Type.String({ pattern: "^[1-9][0-9]{0,14}$" });
const Question = Type.Union([
  Type.Object({ type: Type.Literal("rule") }),
  Type.Object({ type: Type.Literal("person"), userId: Id }),
  Type.Object({
    type: Type.Literal("link"),
    userId: Id,
    otherId: Id,
    by: Type.Enum(["address", "identity", "reference"]),
    reason: Type.String({ maxLength: 200 }),
  }),
]);
const guard = compileGuard(
  Type.Object({ questions: Type.Array(Type.Object({ id: Type.String(), question: Question })) }),
);

export function authQuestionsJob(
  services: BookServices,
  servers: readonly PostToAuth[],
  hasQuestions: () => boolean,
): Job {
  return {
    name: "auth-questions",
    purpose: "fetch the linked accounts from auth-server",
    subject: "accounts",
    everyMs: ASK_EVERY_MS,
    busyMs: BUSY_MS,
    quietMs: 30_000,
    async run() {
      const { role, ready } = services.log.status();
      if (!hasQuestions() || role !== "leader" || !ready || !services.permissions.allows("jobs"))
        return false;
      const visits = await Promise.allSettled(servers.map((post) => visit(services, post)));
      // One server that is down must not hold up the others.
      const [first] = visits;
      if (first?.status === "rejected" && visits.every(({ status }) => status === "rejected"))
        throw first.reason;
      return visits.some((one) => one.status === "fulfilled" && one.value);
    },
  };
}

/** @returns whether the server had a question */
async function visit(services: BookServices, post: PostToAuth): Promise<boolean> {
  const fetched = await post("persons", { answers: [] }, VISIT_MS_MAX);
  if (!guard.accepts(fetched)) throw new Error("auth-server did not return a list of questions");
  if (fetched.questions.length === 0) return false;
  const answers = await Promise.all(
    fetched.questions.map(({ id, question }) =>
      answerTo(services, question).then(
        (answer) => ({ id, answer }),
        (error: unknown) => ({ id, failure: String(error) }),
      ),
    ),
  );
  await post("persons", { answers }, VISIT_MS_MAX);
  return true;
}

async function answerTo(services: BookServices, question: PersonQuestion): Promise<PersonAnswer> {
  const { gateway, machine } = services;
  const deadline = new Deadline();
  if (question.type === "link") {
    const [one, other] = [userId(question.userId), userId(question.otherId)];
    // The link must be there before the first request of a new user.
    for (const id of [one, other]) await gateway.ensureAccount(id, deadline);
    const { by, reason } = question;
    const { outcome } = await gateway.submit(
      { type: "linkAccounts", actor: AUTH_SERVER as UserId, userId: one, otherId: other, by, reason },
      deadline,
    );
    if (outcome.status === "rejected")
      throw new Error(`the book refuses the link: ${outcome.rejection.code}`);
  } else await gateway.barrier(deadline);
  if (question.type === "rule")
    return machine.book.rules().linkAccounts === true ? { linkingId: services.bookId ?? "unnamed" } : {};
  const { accounts, breaks } = machine.book.persons.of(userId(question.userId), logTime(services));
  return { accounts: [...accounts], breaks: breaks.map(({ until }) => ({ until: timeToWire(until) })) };
}
