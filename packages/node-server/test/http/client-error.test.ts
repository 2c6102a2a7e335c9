// @module-tag feature
import type { Socket } from "node:net";
import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { answerClientError } from "../../src/http/client-error.ts";

it.each([
  ["HPE_HEADER_OVERFLOW", /^HTTP.1.1 431 .*"code":"headers_too_large"/s],
  ["ERR_HTTP_REQUEST_TIMEOUT", /^HTTP.1.1 408 .*"code":"request_timeout"/s],
  ["HPE_INVALID_METHOD", /^HTTP.1.1 400 .*"code":"invalid_request"/s],
])("%s gets the status that names its cause", async (code, answer) => {
  const socket = new PassThrough();
  answerClientError(Object.assign(new Error(code), { code }), socket as unknown as Socket, 1);
  expect(await text(socket)).toMatch(answer);
});
