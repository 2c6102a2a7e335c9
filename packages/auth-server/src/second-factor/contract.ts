// The routes of passkeys and recovery codes.
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import {
  ConfirmBody,
  NoBody,
  PasskeyBody,
  PasskeyOptionsAnswer,
  RecoveryCodesAnswer,
  SecondFactorsAnswer,
  UserParams,
} from "../http/schemas.ts";

const own = { refusals: CONFIRMATION_REFUSALS, access: "user", secondPerson: "own" } as const;

export const SECOND_FACTOR_ROUTES = {
  "GET /api/auth/second-factors": {
    summary: "My passkeys, and how many recovery codes are left",
    answer: SecondFactorsAnswer,
    access: "user",
  },
  "POST /api/auth/passkeys/options": {
    ...own,
    summary: "Options for creating a passkey on a device",
    description:
      "In a browser, pass them through `PublicKeyCredential.parseCreationOptionsFromJSON` to " +
      "`navigator.credentials.create`. Then add the result's `toJSON()` as a passkey.",
    body: ConfirmBody,
    answer: PasskeyOptionsAnswer,
  },
  "POST /api/auth/passkeys": {
    ...own,
    summary: "Add the passkey that a device has made",
    description:
      "Logins then need a second factor. The first passkey comes with recovery codes, and revokes the other sessions.",
    body: PasskeyBody,
    answer: RecoveryCodesAnswer,
    status: 201,
    refusals: ["forbidden"],
  },
  "DELETE /api/auth/passkeys/:id": {
    ...own,
    summary: "Remove one of my passkeys",
    description:
      "The last one needs `currentPassword`. The recovery codes are revoked with it, and logins need only the password.",
    params: UserParams,
    body: Type.Union([ConfirmBody, ...NoBody.anyOf]),
    answer: null,
    refusals: [...CONFIRMATION_REFUSALS, "not_found"],
  },
  "POST /api/auth/recovery-codes": {
    ...own,
    summary: "Replace all recovery codes",
    body: ConfirmBody,
    answer: RecoveryCodesAnswer,
    status: 201,
  },
  "DELETE /api/auth/users/:id/second-factors": {
    summary: "Remove a user's lost passkeys and recovery codes",
    description: "Revokes the user's sessions. The next login needs the password alone.",
    params: UserParams,
    answer: null,
    refusals: ["not_found"],
    access: "admin",
    secondPerson: "guarded",
  },
} as const satisfies Routes;
