// The client library's problems as errors for the terminal.
import { NETWORK_FAILED, NOT_UNDERSTOOD, type Problem, readApproval } from "@quorumbook/client";
import { refusalInWords } from "@quorumbook/server-kit/text";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { withCommandsForRoutes } from "./commands-for-routes.ts";

/** A refusal of the service, with its stable code. */
export class Refused extends CommandError {
  readonly code: string;
  readonly status: number;

  constructor(status: number, code: string, detail: string) {
    super(`${code}: ${detail}`);
    this.status = status;
    this.code = code;
  }
}

/** The request timed out, here or in the entry point. Its outcome is unknown. */
export class OutcomeUnknown extends CommandError {}

/** Tells a refusal of the service from a lost connection, and from the error page of a proxy. */
export function failureOf(problem: Problem): CommandError {
  const { code, status, detail, isTimeout } = problem;
  if (code !== NETWORK_FAILED && code !== NOT_UNDERSTOOD) return refusalOf(problem);
  const Failure = isTimeout === true || status === 502 || status === 504 ? OutcomeUnknown : CommandError;
  return new Failure(
    code === NETWORK_FAILED ? detail : `status ${status} ${detail}; the outcome of the request is unknown`,
  );
}

export function refusalOf({ status, code, detail, facts }: Problem): Refused {
  // The server's own words ask for a signature, which a terminal cannot make.
  if (code === "second_factor_required") {
    const advice = `This account has a passkey. A job needs a key in QUORUMBOOK_TOKEN. To sign in, run: ${typedCommand("login")}`;
    return new Refused(status, code, advice);
  }
  // The terminal sends its token itself, so the server's words on that would not help.
  const needsLogin = code === "unauthenticated" && facts["keyEndedAt"] === undefined;
  const words = needsLogin
    ? ["Run quorumbook login, or set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD."]
    : [
        refusalInWords({ detail: withCommandsForRoutes(detail, facts), errors: facts["errors"] }),
        adviceFor(code, facts),
      ];
  return new Refused(status, code, words.join(" ").trim());
}

function adviceFor(code: string, { approval, role, scope, facts }: Problem["facts"]): string {
  if (typeof approval === "string") {
    const or = readApproval(approval)?.lacksBody
      ? ""
      : `${typedCommand("approve")} takes the text at the end. Or: `;
    return `The approval is valid for 15 minutes. ${or}Another admin must repeat this with --approval ${approval}`;
  }
  if (code === "forbidden" && role === "bettor" && scope === undefined)
    return `Where staff need a passkey, add one on your account page, and run: ${typedCommand("login")}\nPasskeys need HTTPS with a domain, or localhost. To do without them, run on the server: ${typedCommand("guards --passkeys off --here --reason TEXT")}`;
  // The refusal of a single game names its command already.
  if (code === "already_settled" && facts !== undefined) return "To correct the result, add --reason.";
  return "";
}
