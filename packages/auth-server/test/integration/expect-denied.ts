import { assertDenied } from "@quorumbook/test-support";
import type { LightMyRequestResponse } from "fastify";
import { expect } from "vitest";
import { refusalOf, refused } from "../fixtures.ts";

/** Checks the refusal of somebody who has no right to what they asked for. */
export function expectDenied(answer: LightMyRequestResponse, status: number, code: string): void {
  assertDenied(answer.statusCode, status);
  expect(refusalOf(answer)).toEqual(refused(status, code));
}
