// A virtual device that creates passkeys and signs with them. Its answers have a browser's form (WebAuthn level 3).
import { createHash, generateKeyPairSync, type KeyObject, randomBytes, sign } from "node:crypto";
import { isoCBOR } from "@simplewebauthn/server/helpers";

interface Options {
  readonly challenge: string;
}

const PRESENT = 0x01;
const HAS_CREDENTIAL = 0x40;

const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();
const base64url = (data: Uint8Array | string) => Buffer.from(data).toString("base64url");

export class VirtualDevice {
  readonly #page: string;
  readonly #id: Buffer;
  readonly #key: { readonly privateKey: KeyObject; readonly publicKey: KeyObject };
  #counter = 0;

  /** @param page origin of the page that asks */
  constructor(page = "http://localhost", idBytes = 16) {
    this.#id = randomBytes(idBytes);
    this.#page = page;
    this.#key = generateKeyPairSync("ec", { namedCurve: "P-256" });
  }

  /** The answer to creation options. `certificates` are what a browser leaves out. */
  create({ challenge }: Options, certificates?: readonly Uint8Array[]) {
    const { x = "", y = "" } = this.#key.publicKey.export({ format: "jwk" });
    // RFC 9053: key type EC2, algorithm ES256, curve P-256.
    const cose = new Map<number, number | Uint8Array>([
      [1, 2],
      [3, -7],
      [-1, 1],
      [-2, new Uint8Array(Buffer.from(x, "base64url"))],
      [-3, new Uint8Array(Buffer.from(y, "base64url"))],
    ]);
    const idLength = Buffer.alloc(2);
    idLength.writeUInt16BE(this.#id.length);
    const credential = Buffer.concat([Buffer.alloc(16), idLength, this.#id, isoCBOR.encode(cose)]);
    const authData = Buffer.concat([this.#authenticatorData(PRESENT | HAS_CREDENTIAL), credential]);
    const attestation = new Map<string, unknown>([
      ["fmt", certificates === undefined ? "none" : "packed"],
      ["attStmt", new Map(certificates === undefined ? [] : [["x5c", certificates]])],
      ["authData", new Uint8Array(authData)],
    ]);
    return {
      ...this.#credential(),
      response: {
        clientDataJSON: this.#clientData("webauthn.create", challenge),
        attestationObject: base64url(isoCBOR.encode(attestation as never)),
        transports: ["internal"],
      },
    };
  }

  /** The answer to request options. */
  sign({ challenge }: Options) {
    this.#counter += 1;
    const authenticatorData = this.#authenticatorData(PRESENT);
    const clientDataJSON = this.#clientData("webauthn.get", challenge);
    const signed = Buffer.concat([authenticatorData, sha256(Buffer.from(clientDataJSON, "base64url"))]);
    return {
      ...this.#credential(),
      response: {
        clientDataJSON,
        authenticatorData: base64url(authenticatorData),
        signature: base64url(sign("sha256", signed, this.#key.privateKey)),
      },
    };
  }

  #credential() {
    const id = base64url(this.#id);
    return { id, rawId: id, type: "public-key", clientExtensionResults: {} } as const;
  }

  #authenticatorData(flags: number): Buffer {
    const counter = Buffer.alloc(4);
    counter.writeUInt32BE(this.#counter);
    return Buffer.concat([sha256(new URL(this.#page).hostname), Buffer.from([flags]), counter]);
  }

  #clientData(type: string, challenge: string): string {
    return base64url(JSON.stringify({ type, challenge, origin: this.#page, crossOrigin: false }));
  }
}
