import { problemBody, problemHeaders } from "@quorumbook/server-kit";
import { describe, expect, it } from "vitest";

const PROBLEMS = { stranger: [401, "Who are you?"], busy: [503, "Too much to do"] } as const;

describe("a refusal", () => {
  it("is a document with its status, title, code and facts (RFC 9457)", () => {
    const refusal = { code: "busy", detail: "Ask again.", facts: { waiting: 7 }, retryAfter: 2 } as const;
    expect(problemBody(PROBLEMS, refusal)).toEqual({
      type: "urn:quorumbook:problem:busy",
      title: "Too much to do",
      status: 503,
      detail: "Ask again.",
      code: "busy",
      waiting: 7,
    });
    expect(problemHeaders(PROBLEMS, refusal, "Bearer")).toEqual([
      "content-type",
      "application/problem+json; charset=utf-8",
      "retry-after",
      "2",
    ]);
  });

  it("with status 401 carries a challenge (RFC 9110 §15.5.2)", () => {
    const refusal = { code: "stranger", detail: "Send a token." } as const;
    expect(problemHeaders(PROBLEMS, refusal, "Bearer")).toEqual([
      "content-type",
      "application/problem+json; charset=utf-8",
      "www-authenticate",
      "Bearer",
    ]);
  });
});
