// A real SMTP server on loopback that keeps what it receives.
import type { AddressInfo } from "node:net";
import PostalMime, { type Email } from "postal-mime";
import { SMTPServer } from "smtp-server";
import { buffer } from "node:stream/consumers";
import { onTestFinished, vi } from "vitest";

export async function mailServer() {
  const mails: Email[] = [];
  const server = new SMTPServer({
    authOptional: true,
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
  return {
    mails,
    settings: { url: new URL(`smtp://127.0.0.1:${port}`), from: "book@bets.example" },
    /** The first link of the next mail. */
    async nextLink(): Promise<URL> {
      const mail = await vi.waitUntil(() => mails[read], { timeout: 30_000, interval: 10 });
      read += 1;
      return new URL(/https?:\S+/.exec(mail.text ?? "")?.[0] ?? "");
    },
  };
}
