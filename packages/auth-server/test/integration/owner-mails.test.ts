// What arrives in an owner's mailbox, and what a link in it does.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createAdmin } from "../../src/create-admin.ts";
import { resetPasskeys } from "../../src/server-commands.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { readWaysInConfig } from "../../src/ways-in-config.ts";
import { PASSWORD, type Session, sessionOf, testServer } from "../fixtures.ts";
import { mailServer } from "../mail-server.ts";
import { VirtualDevice } from "../virtual-device.ts";
import { expectDenied } from "./expect-denied.ts";

const PAGE = "http://localhost";
const confirmed = { currentPassword: PASSWORD };

async function book(password?: string) {
  const smtp = await mailServer();
  const { mail } = readWaysInConfig({
    QUORUMBOOK_SMTP_URL: `smtp://${password === undefined ? "" : `book:${password}@`}${smtp.settings.url.host}`,
    QUORUMBOOK_MAIL_FROM: smtp.settings.from,
  });
  const server = await testServer({ mail, pageOrigin: PAGE });
  const send = (who: Session, method: "PUT" | "POST" | "DELETE", path: string, payload?: object) =>
    server.app.inject({ method, url: `/api/auth${path}`, headers: who.bearer, ...(payload && { payload }) });
  const askFor = async (who: Session, email: string) => {
    await send(who, "PUT", "/email", { email, ...confirmed });
    return await smtp.nextLink();
  };
  const press = ({ hash }: URL) =>
    server.post("/api/auth/email/confirm", { token: hash.slice("#token=".length) });
  const next = async () => {
    const { to, subject } = await smtp.nextMail();
    return `${to?.[0]?.address}: ${subject?.replace(" at Quorumbook", "")}`;
  };
  return { smtp, server, send, askFor, press, next, ann: await server.join("ann") };
}

it("a link leads to a page, whose button confirms the address once", async () => {
  const { server, askFor, press, ann } = await book();
  const address = async () =>
    (await server.get("/api/auth/me/ways-in", { headers: ann.bearer })).json().email;
  const link = await askFor(ann, "ann@example.org");
  expect(link.pathname + link.search).toBe("/login/confirm");
  expect(await address()).toBeNull();
  expect((await press(link)).statusCode).toBe(204);
  expect(await address()).toBe("ann@example.org");
  expectDenied(await press(link), 400, "link_invalid");
});

it("the earlier address learns that it was replaced or removed, but not by which", async () => {
  const { smtp, send, askFor, press, next, ann } = await book();
  await press(await askFor(ann, "ann@example.org"));
  await press(await askFor(ann, "ann@example.org"));
  await press(await askFor(ann, "thief@example.net"));
  expect(await next()).toBe("ann@example.org: Your mail address was replaced");
  expect(smtp.mails.at(-1)?.text).toContain("Account: ann\nTime: 2026-01-01 00:00 UTC");
  expect(smtp.mails.at(-1)?.text).not.toMatch(/thief|http/);
  await send(ann, "PUT", "/email", { email: null, ...confirmed });
  expect(await next()).toBe("thief@example.net: Your mail address was removed");
  expect(smtp.mails).toHaveLength(5);
});

it("mails come in the language in which their address was confirmed, also the warning of a new address", async () => {
  const { smtp, server, send, askFor, press, next, ann } = await book();
  await send(ann, "PUT", "/email", { email: "ann@example.org", language: "de", ...confirmed });
  const token = (await smtp.nextLink()).hash.slice("#token=".length);
  expect(smtp.mails[0]?.subject).toBe("Bestätigen Sie Ihre Adresse für Quorumbook");
  await server.post("/api/auth/email/confirm", { token, language: "de" });
  await server.post("/api/auth/forgot", { email: "ann@example.org" });
  expect(await next()).toBe("ann@example.org: Ein neues Passwort für Quorumbook");
  await press(await askFor(ann, "thief@example.net"));
  expect(await next()).toBe("ann@example.org: Quorumbook: Ihre E-Mail-Adresse wurde ersetzt");
  await send(ann, "PUT", "/email", { email: null, ...confirmed });
  expect(await next()).toBe("thief@example.net: Your mail address was removed");
});

it("an owner learns of each change of their password and passkeys, and of no attempt that failed", async () => {
  const { server, send, askFor, press, next, ann } = await book();
  await press(await askFor(ann, "ann@example.org"));
  const addPasskey = async () => {
    const options = (await send(ann, "POST", "/passkeys/options", confirmed)).json();
    await send(ann, "POST", "/passkeys", { name: "phone", passkey: new VirtualDevice().create(options) });
    expect(await next()).toBe("ann@example.org: A passkey was added");
  };
  const newPassword = "quite another secret";
  await send(ann, "PUT", "/password", { currentPassword: "a wrong guess", newPassword });
  await addPasskey();
  await send(ann, "POST", "/recovery-codes", confirmed);
  expect(await next()).toBe("ann@example.org: Your recovery codes were replaced");
  await send(ann, "DELETE", "/passkeys/1", confirmed);
  expect(await next()).toBe("ann@example.org: A passkey was removed");
  await addPasskey();
  await send(await server.join("boss", "admin"), "DELETE", `/users/${ann.id}/second-factors`);
  expect(await next()).toBe("ann@example.org: Staff removed all your passkeys");
  const again = sessionOf(await server.post("/api/auth/login", { username: "ann", password: PASSWORD }));
  await send(again, "PUT", "/password", { ...confirmed, newPassword });
  expect(await next()).toBe("ann@example.org: Your password was changed");
});

it("the command on the server that removes passkeys mails the owner too, and says if it could not", async () => {
  const smtp = await mailServer();
  const dataDir = await mkdtemp(join(tmpdir(), "quorumbook-mails-"));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  const store = { dataDir, databaseUrl: undefined, pageOrigin: PAGE, passwordLengthMin: 10 };
  await createAdmin(store, "bob", undefined);
  const database = await openDatabase(store);
  await database.queries.updateTable("users").set({ email: "bob@example.org" }).execute();
  await database.close();
  const env = { QUORUMBOOK_SMTP_URL: smtp.settings.url.href, QUORUMBOOK_MAIL_FROM: smtp.settings.from };
  expect(await resetPasskeys(store, "BOB", env)).toBeUndefined();
  expect((await smtp.nextMail()).text).toMatch(/^Staff removed all your passkeys.*Account: bob/s);
  expect(await resetPasskeys(store, "bob", { ...env, QUORUMBOOK_MAIL_FROM: "" })).toContain(
    "QUORUMBOOK_MAIL_FROM",
  );
});

it.each([
  ["100%sure", "100%sure"],
  ["100%25sure§", "100%sure§"],
  ["a%23b@c", "a#b@c"],
])("the mail server's password %s arrives as %s", async (written, meant) => {
  const { smtp, askFor, ann } = await book(written);
  await askFor(ann, "ann@example.org");
  expect(smtp.passwords).toEqual([meant]);
});
