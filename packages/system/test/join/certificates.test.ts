import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { join } from "node:path";
import { expect, it } from "vitest";

// The passkey library loads @peculiar/x509 too. Two versions of that would share one registry of algorithms, in which
// the first to load wins. So this needs a process of its own.
it("certifies a machine in a process that has loaded the passkey library first", () => {
  const certificates = new URL("../../src/cluster-machine/join/certificates.ts", import.meta.url);
  const program = `
    await import("@simplewebauthn/server");
    const { certify, createAuthority } = await import(${JSON.stringify(certificates)});
    const authority = await createAuthority();
    console.log(JSON.stringify([authority.cert, (await certify(authority, "node1")).cert]));`;
  const printed = execFileSync(process.execPath, ["--input-type=module", "--eval", program], {
    cwd: join(import.meta.dirname, "../../../auth-server"),
    encoding: "utf8",
  });
  const [authority, own] = JSON.parse(printed).map((pem: string) => new X509Certificate(pem));
  expect(own.subject).toBe("CN=node1");
  expect(own.verify(authority.publicKey)).toBe(true);
});
