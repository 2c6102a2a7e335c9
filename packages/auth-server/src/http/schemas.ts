// The shapes of requests and answers: one source for validation, types and OpenAPI.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { OPEN_LIST } from "@quorumbook/server-kit";
import { type TSchema, Type } from "typebox";
import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from "../passwords/password-policy.ts";
import { ROLES, USERNAME_PATTERN } from "../contract/user.ts";

export const closed = { additionalProperties: false } as const;

const RoleSchema = Type.Enum(ROLES, { description: OPEN_LIST });

export const newPassword = {
  minLength: PASSWORD_LENGTH_MIN,
  maxLength: PASSWORD_LENGTH_MAX,
  description: "Not one of the common ones.",
};

export const NoQuery = Type.Object({}, closed);

/** For routes without a body. Some clients send an empty object anyway. */
export const NoBody = Type.Union([Type.Object({}, closed), Type.Null()]);

export const ShownName = Type.String({
  maxLength: 256,
  description: "what other members see in place of the login name: up to 32 characters of any script",
});

export const RegisterBody = Type.Object(
  {
    username: Type.String({ pattern: USERNAME_PATTERN, description: "3 to 32 of A-Z a-z 0-9 . _ -" }),
    password: Type.String(newPassword),
    shownName: Type.Optional(ShownName),
    invitation: Type.Optional(
      Type.String({ maxLength: 256, description: "its code, if the book asks for one" }),
    ),
    accepted: Type.Optional(Type.Boolean({ description: "the site's terms and minimum age, if it has any" })),
  },
  closed,
);

const Base64Url = Type.String({
  pattern: "^[A-Za-z0-9_-]{1,8000}$",
  description: "base64url without padding",
});
/** The result of `PublicKeyCredential.toJSON()`. Other fields are ignored. */
const credential = { id: Base64Url, rawId: Base64Url, type: Type.Literal("public-key") };

const SignedPasskey = Type.Object({
  ...credential,
  response: Type.Object({
    clientDataJSON: Base64Url,
    authenticatorData: Base64Url,
    signature: Base64Url,
  }),
  clientExtensionResults: Type.Object({}),
});

const CreatedPasskey = Type.Object({
  ...credential,
  response: Type.Object({
    clientDataJSON: Base64Url,
    attestationObject: Base64Url,
    transports: Type.Optional(Type.Array(Type.String({ maxLength: 32 }), { maxItems: 16 })),
  }),
  clientExtensionResults: Type.Object({}),
});

export const SecondFactor = Type.Union([
  Type.Object({ passkey: SignedPasskey }, closed),
  Type.Object({ recoveryCode: Type.String({ maxLength: 64 }) }, closed),
]);

/** Looser than registering: a name or password that could not exist is answered like one that does not. */
export const LoginBody = Type.Object(
  {
    username: Type.String({ maxLength: 256 }),
    password: Type.String({ maxLength: 1024 }),
    secondFactor: Type.Optional(SecondFactor),
  },
  closed,
);

export const ConfirmBody = Type.Object({ currentPassword: Type.String({ maxLength: 1024 }) }, closed);

/** The name of a passkey or key. Joiners are allowed: Persian and emoji need them. */
export const Label = Type.String({
  pattern: "^(?:[^\\p{C}]|\\u200C|\\u200D){1,64}$",
  description: "1 to 64 printable characters",
});

export const PasskeyBody = Type.Object({ name: Label, passkey: CreatedPasskey }, closed);

export const PasswordBody = Type.Object(
  { currentPassword: Type.String({ maxLength: 1024 }), newPassword: Type.String(newPassword) },
  closed,
);

export const UserChangeBody = Type.Object(
  { role: Type.Optional(RoleSchema), disabled: Type.Optional(Type.Boolean()), ifUnchanged: IfUnchanged },
  { ...closed, minProperties: 1 },
);

export const UserParams = Type.Object({ id: Type.String() });

export const PageQuery = Type.Object(
  {
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 200, description: "50 unless given" })),
    cursor: Type.Optional(
      Type.String({ pattern: "^[1-9][0-9]{0,14}$", description: "the nextCursor of the previous page" }),
    ),
  },
  closed,
);

/** `username` is a whole name and `q` a part of one. Both ignore case. */
export const UsersQuery = Type.Object(
  {
    ...PageQuery.properties,
    username: Type.Optional(Type.String({ minLength: 1, maxLength: 32 })),
    q: Type.Optional(
      Type.String({ maxLength: 200, description: "A part of the login name or the shown name" }),
    ),
    email: Type.Optional(Type.String({ maxLength: 254, description: "A confirmed address" })),
    staff: Type.Optional(
      Type.Enum(["true", "false"], { description: "true: only those who are not bettors" }),
    ),
    ids: Type.Optional(
      Type.String({
        pattern: "^[0-9]{1,15}(,[0-9]{1,15}){0,49}$",
        description: "up to 50 ids, with commas between them",
      }),
    ),
  },
  closed,
);

export const SessionAnswer = Type.Object({
  user: Type.Object({ id: Type.String(), username: Type.String(), role: RoleSchema }),
  accessToken: Type.String(),
  expiresIn: Type.Integer({ description: "seconds" }),
});

export const TokenAnswer = Type.Object({ accessToken: Type.String(), expiresIn: Type.Integer() });

export const MeAnswer = Type.Object({
  id: Type.String(),
  username: Type.String(),
  role: RoleSchema,
  createdAt: Type.String({ format: "date-time" }),
});

export const UserAnswer = Type.Object({ ...MeAnswer.properties, disabled: Type.Boolean() });

export const UserListAnswer = Type.Object({
  items: Type.Array(Type.Object({ ...UserAnswer.properties, shownName: Type.Optional(ShownName) })),
  nextCursor: Type.Union([Type.String(), Type.Null()]),
});

export const SessionParams = Type.Object({ id: Type.String({ maxLength: 64 }) });

export const DateTime = Type.String({ format: "date-time" });

export const SessionListAnswer = Type.Object({
  items: Type.Array(
    Type.Object({
      id: Type.String(),
      device: Type.String({ description: "from the User-Agent, such as Firefox on Windows" }),
      address: Type.String({ description: "an IPv4 address, or the network of an IPv6 one" }),
      startedAt: DateTime,
      usedAt: DateTime,
      expiresAt: DateTime,
      isThisOne: Type.Boolean({ description: "true for the session of this request" }),
    }),
  ),
});

export const Id = Type.String({ pattern: "^[1-9][0-9]{0,14}$", description: "an id such as 42" });

/** `userId` selects the entries of one account. */
export const AuditQuery = Type.Object({ ...PageQuery.properties, userId: Type.Optional(Id) }, closed);

export const OrNull = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
const Person = Type.Object({ id: Type.String(), username: Type.String() });

export const AuditListAnswer = Type.Object({
  items: Type.Array(
    Type.Object({
      id: Type.String(),
      at: DateTime,
      action: Type.String(),
      user: Person,
      actor: OrNull(Person),
      before: OrNull(Type.String()),
      after: OrNull(Type.String()),
      device: OrNull(Type.String()),
      address: OrNull(Type.String()),
    }),
  ),
  nextCursor: OrNull(Type.String()),
});

/** What `navigator.credentials` is called with, by `PublicKeyCredential.parse…FromJSON()`. */
export const PasskeyOptionsAnswer = Type.Object(
  { challenge: Type.String() },
  { additionalProperties: true, description: "PublicKeyCredentialCreationOptionsJSON of WebAuthn" },
);

export const RecoveryCodesAnswer = Type.Object({
  recoveryCodes: Type.Array(Type.String(), { description: "each works once; shown only now" }),
});

export const SecondFactorsAnswer = Type.Object({
  isRequired: Type.Boolean({ description: "admin rights need a second factor" }),
  isProved: Type.Boolean({ description: "this session used a second factor" }),
  passkeys: Type.Array(Type.Object({ id: Type.String(), name: Type.String(), createdAt: DateTime })),
  recoveryCodesLeft: Type.Integer(),
});

export const JwksAnswer = Type.Object({
  keys: Type.Array(
    Type.Object({
      kty: Type.String(),
      crv: Type.String(),
      x: Type.String(),
      kid: Type.String(),
      alg: Type.String(),
      use: Type.String(),
    }),
  ),
});

export const RevocationsQuery = Type.Object({ since: Type.Optional(Type.Integer()) });

export const RevocationsAnswer = Type.Object({
  at: Type.Integer(),
  keys: Type.Array(Type.String()),
  restrictsSignUp: Type.Optional(Type.Literal(true)),
  items: Type.Array(Type.Object({ userId: Type.String(), notBefore: Type.Integer() })),
  sessions: Type.Array(Type.Object({ id: Type.String(), userId: Type.String(), until: Type.Integer() })),
});

export const NoContent = Type.Null({ description: "Done" });
