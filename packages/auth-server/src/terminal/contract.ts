// The routes of `quorumbook login`.
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import { closed, ConfirmBody, SessionAnswer } from "../http/schemas.ts";

const CodeBody = Type.Object({ code: Type.String({ maxLength: 64 }), ...ConfirmBody.properties }, closed);
const ClaimBody = Type.Object({ secret: Type.String({ minLength: 43, maxLength: 128 }) }, closed);

export const TERMINAL_ROUTES = {
  "POST /api/auth/terminal/confirm": {
    summary: "Let the terminal that shows this code act as me for a day",
    description: "This is the browser's half of `quorumbook login`.",
    body: CodeBody,
    answer: null,
    refusals: CONFIRMATION_REFUSALS,
    access: "user",
    secondPerson: "own",
    evenIfEnded: true,
  },
  "POST /api/auth/terminal/claim": {
    summary: "Take the login whose code was confirmed",
    description: "This is the terminal's half of `quorumbook login`.",
    body: ClaimBody,
    answer: SessionAnswer,
    refusals: ["not_found", "rate_limited"],
    access: "anyone",
    secondPerson: "own",
    evenIfEnded: true,
  },
} as const satisfies Routes;
