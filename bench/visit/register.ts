import { type Login, loginIn } from "../door/visit.ts";

/** Makes a customer's account. @returns what their browser would keep */
export async function register(origin: string, username: string): Promise<Login> {
  const answer = await fetch(`${origin}/api/auth/register`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ username, password: "a password of the bench" }),
  });
  const body = await answer.text();
  const login = loginIn(answer.headers.getSetCookie().join(), body);
  if (login === undefined) throw new Error(`${username} could not register: ${body}`);
  return login;
}
