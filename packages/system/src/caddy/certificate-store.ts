// The public certificates of one name, in Caddy's folder. Caddy expects to share that folder with other servers. So it takes
// a lock there before it orders a certificate, and then looks whether somebody else has stored a new one meanwhile.
import { createPrivateKey, X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeFolderSync, writeDisposableSync, writeDurablySync } from "@quorumbook/raft-store/platform";

/** The texts of a certificate's three files, by their endings. */
export interface StoredCertificate {
  /** The name of its authority's folder. */
  readonly issuer: string;
  readonly crt: string;
  readonly key: string;
  readonly json: string;
}

type Ending = Exclude<keyof StoredCertificate, "issuer">;

const ISSUER = /^\w[\w.@-]{0,254}$/;
const HOLDER = "quorumbook";
/** A lock that is not renewed ends after so long. So a fault of ours can cost an order, but never the certificate. */
const LOCK_MS = 60_000;

export class CertificateStore {
  readonly #hostname: string;
  readonly #issuers: string;
  readonly #lock: string;

  constructor(dataDir: string, hostname: string) {
    this.#hostname = hostname;
    this.#issuers = join(dataDir, "caddy", "certificates");
    this.#lock = join(dataDir, "caddy", "locks", `issue_cert_${hostname}.lock`);
  }

  /** Returns the usable certificate of each authority. */
  list(now: number): StoredCertificate[] {
    return (existsSync(this.#issuers) ? readdirSync(this.#issuers) : [])
      .map((issuer) => {
        const read = (ending: Ending): string => textIn(this.#file(issuer, ending));
        return { issuer, crt: read("crt"), key: read("key"), json: read("json") };
      })
      .filter((stored) => this.#isUsable(stored, now));
  }

  /**
   * Stores a certificate if it is usable, and newer than the present one. One whose key was deleted still counts, so an
   * operator can give a key up without getting it back from another machine.
   *
   * @returns whether it was stored
   */
  adopt(offered: unknown, now: number): boolean {
    if (!isStored(offered) || !this.#isUsable(offered, now)) return false;
    const file = (ending: Ending): string => this.#file(offered.issuer, ending);
    if (beginningOf(offered.crt) <= beginningOf(textIn(file("crt")))) return false;
    makeFolderSync(dirname(file("crt")));
    // Even after a crash, Caddy must never find a certificate next to another one's key.
    rmSync(file("crt"), { force: true });
    for (const ending of ["key", "json", "crt"] as const) writeDurablySync(file(ending), offered[ending]);
    return true;
  }

  /** Makes Caddy wait with its next order. One that it has begun goes on. */
  holdOrders(): void {
    const touchedAt = statSync(this.#lock, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (!this.#isHolding && Date.now() - touchedAt < LOCK_MS) return;
    makeFolderSync(dirname(this.#lock));
    const lock = { created: new Date(), updated: new Date(Date.now() + LOCK_MS), holder: HOLDER };
    writeDisposableSync(this.#lock, JSON.stringify(lock));
  }

  allowOrders(): void {
    if (this.#isHolding) rmSync(this.#lock, { force: true });
  }

  get #isHolding(): boolean {
    return textIn(this.#lock).includes(HOLDER);
  }

  #file(issuer: string, ending: Ending): string {
    return join(this.#issuers, issuer, this.#hostname, `${this.#hostname}.${ending}`);
  }

  /** Caddy writes one file after the other, so they may not belong together yet. */
  #isUsable({ issuer, crt, key, json }: StoredCertificate, now: number): boolean {
    try {
      JSON.parse(json);
      const certificate = new X509Certificate(crt);
      return (
        ISSUER.test(issuer) &&
        certificate.validFromDate.getTime() <= now &&
        now < certificate.validToDate.getTime() &&
        certificate.checkPrivateKey(createPrivateKey(key)) &&
        (certificate.checkHost(this.#hostname) ?? certificate.checkIP(this.#hostname)) !== undefined
      );
    } catch {
      return false;
    }
  }
}

function isStored(value: unknown): value is StoredCertificate {
  const fields = new Map(Object.entries(value ?? {}));
  return ["issuer", "crt", "key", "json"].every((name) => typeof fields.get(name) === "string");
}

/** A certificate that is missing or damaged is older than any other. */
function beginningOf(crt: string): number {
  try {
    return new X509Certificate(crt).validFromDate.getTime();
  } catch {
    return Number.NEGATIVE_INFINITY;
  }
}

function textIn(file: string): string {
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}
