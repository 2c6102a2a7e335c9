import { testFetch } from "@quorumbook/test-support";
import { type HttpAnswer, type HttpCall, httpJson } from "../../../src/lib/http-json.ts";

/** `httpJson` through `testFetch`, so that the answer includes every write that the test has seen. */
export async function askBook(url: string, call: HttpCall = {}): Promise<HttpAnswer> {
  let last!: HttpAnswer;
  await testFetch(url, {
    method: call.method ?? "GET",
    headers: call.headers ?? {},
    async transport(_, sent) {
      last = await httpJson(url, { ...call, headers: Object.fromEntries(sent.headers) });
      const headers = Object.entries(last.headers).map(([name, value]): [string, string] => [
        name,
        String(value),
      ]);
      return new Response(last.text || null, { status: last.status, headers });
    },
  });
  return last;
}
