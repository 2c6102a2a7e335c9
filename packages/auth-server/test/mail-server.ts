// A real SMTP server on loopback that keeps what it receives.
import type { AddressInfo } from "node:net";
import PostalMime, { type Email } from "postal-mime";
import { SMTPServer } from "smtp-server";
import { buffer } from "node:stream/consumers";
import { waitFor } from "@quorumbook/test-support";
import { onTestFinished } from "vitest";

export async function mailServer() {
  const passwords: unknown[] = [];
  const mails: Email[] = [];
  const server = new SMTPServer({
    authOptional: true,
    allowInsecureAuth: true,
    onAuth({ username, password }, _session, done) {
      passwords.push(password);
      done(null, { user: username });
    },
    disableReverseLookup: true,
    closeTimeout: 1,
    onData: (stream, _session, done) => void keep(stream, done),
  });
  async function keep(stream: NodeJS.ReadableStream, done: () => void): Promise<void> {
    mails.push(await PostalMime.parse(await buffer(stream)));
    done();
  }
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
  const { port } = server.server.address() as AddressInfo;
  let read = 0;
  async function nextMail(): Promise<Email> {
    const mail = await waitFor(() => mails[read]);
    read += 1;
    return mail;
  }
  return {
    mails,
    passwords,
    settings: { url: new URL(`smtp://127.0.0.1:${port}`), from: "book@bets.example" },
    nextMail,
    /** The first link of the next mail that has one. */
    async nextLink(): Promise<URL> {
      for (;;) {
        const link = /https?:\S+/.exec((await nextMail()).text ?? "")?.[0];
        if (link !== undefined) return new URL(link);
      }
    },
  };
}
