// The links that the terminal prints for a new book's admin, and for a room's host.
import { notices, session } from "../page/client.ts";
import { router } from "../page/routing.ts";

/** Like the terminal, it is only in English. */
const REFUSED =
  "This link works only once, for ten minutes, on the book’s own machine. Sign in with the password from the terminal.";

/** Signs in by the key in the address, and removes it from there. Without a valid key, it resumes an earlier session. */
export async function openSession(): Promise<void> {
  const [, kind, key] = /^#(sign-in|host)=(\w*)/.exec(location.hash) ?? [];
  const resume = async () => (session.state.peek().type === "unknown" ? await session.restore() : undefined);
  if (key === undefined) return void resume();
  router.go(location.pathname, { replace: true });
  const problem = await (kind === "host" ? session.enterRoom("host", { key }) : session.loginByLink(key));
  await resume();
  if (problem === null || session.user.peek()?.role === "admin") return;
  notices.show("bad", kind === "host" ? problem.detail : REFUSED);
  if (kind !== "host") router.go("/login");
}
