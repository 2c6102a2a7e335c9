import { generateKeyPairSync, sign } from "node:crypto";
import { checkToken, signToken } from "@quorumbook/server-kit";
import { jwtVerify } from "jose";
import { expect, it } from "vitest";

const { publicKey, privateKey } = generateKeyPairSync("ed25519");
const HEADER = { alg: "EdDSA", kid: "k" };
const CLAIMS = { iss: "auth", aud: "book", sub: "7", iat: 90, exp: 110 };
const CHECK = { issuer: "auth", audience: "book", nowMs: 100_999, keyOf: () => publicKey };
const VALUES = [
  undefined,
  null,
  true,
  {},
  [],
  "",
  "book",
  ["book"],
  [["book"]],
  ["auth"],
  "110",
  99,
  100,
  100.5,
  101,
  "none",
  "HS256",
  "Ed25519",
];

function tokenOf(header: unknown, claims: unknown, key = privateKey): string {
  const signed = [header, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  return `${signed}.${sign(null, Buffer.from(signed), key).toString("base64url")}`;
}

function isValidForJose(token: string): Promise<boolean> {
  const rules = { algorithms: ["EdDSA", "Ed25519"], requiredClaims: ["sub", "exp", "iat"] };
  return jwtVerify(token, publicKey, { ...CHECK, ...rules, currentDate: new Date(CHECK.nowMs) }).then(
    ({ payload, protectedHeader }) =>
      typeof payload.sub === "string" && typeof protectedHeader.kid === "string",
    () => false,
  );
}

it("a token is valid just if jose accepts it and it names its subject and its key", async () => {
  const good = signToken(CLAIMS, "k", privateKey);
  expect(await isValidForJose(good)).toBe(true);
  const tokens = [
    good,
    `${good}A`,
    `${good}.`,
    good.slice(0, -2),
    good.slice(0, -86),
    tokenOf(HEADER, CLAIMS, generateKeyPairSync("ed25519").privateKey),
    ...Array.from({ length: 25 }, (_, at) => `${good.slice(0, 8 * at)}x${good.slice(8 * at + 1)}`),
    ...VALUES.flatMap((value) => [
      tokenOf(value ?? null, CLAIMS),
      tokenOf(HEADER, value ?? null),
      ...["alg", "kid", "crit"].map((name) => tokenOf({ ...HEADER, [name]: value }, CLAIMS)),
      ...[...Object.keys(CLAIMS), "nbf"].map((name) => tokenOf(HEADER, { ...CLAIMS, [name]: value })),
    ]),
  ];
  for (const token of tokens)
    expect((await checkToken(token, CHECK)) !== undefined, token).toBe(await isValidForJose(token));
});
