// Request bodies: JSON in UTF-8, and nothing else.
import { isUtf8 } from "node:buffer";
import { cleanText } from "@quorumbook/server-kit";
import type { Server } from "./fastify-types.ts";
import { ProblemError, type Refusal } from "./problem.ts";

/** Decoding it anyway would turn all accented letters of a password into the same character. */
const NOT_UTF8: Refusal = {
  code: "invalid_request",
  detail: "The body is not UTF-8. Encode it as UTF-8 and send it again.",
  facts: { errors: [{ path: "", message: "is not UTF-8" }] },
};

/** Fields that people type or paste, often with a blank at the end. Passwords are never changed. */
const NAME_FIELDS = ["username", "name", "q"];

/** An empty body counts as no body. The route's schema decides whether that is allowed. */
export function acceptJsonOnly(app: Server): void {
  const parse = app.getDefaultJsonParser("error", "error");
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/json", { parseAs: "buffer" }, (request, body: Buffer, done) => {
    if (body.length === 0) done(null, undefined);
    else if (isUtf8(body)) void parse(request, body.toString(), done);
    else done(new ProblemError(NOT_UTF8));
  });
  app.addHook("preValidation", async ({ body, query }) => {
    cleanNames(body);
    cleanNames(query);
  });
}

function cleanNames(input: unknown): void {
  if (typeof input !== "object" || input === null) return;
  const fields = input as Record<string, unknown>;
  for (const name of NAME_FIELDS) {
    const value = fields[name];
    if (typeof value === "string") fields[name] = cleanText(value);
  }
}
