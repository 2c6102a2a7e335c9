// The floor under the entry point: Node's HTTP server reads each request, and answers with as many bytes as the system
// does. It has no tokens, book or disk.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { childOptions } from "../lib/child.ts";
import { ANSWERS } from "../visit/whole-visit.ts";

/** The length of the answer to each request, by its method and address. */
export type AnswerLengths = Readonly<Record<string, number>>;

const answers = new Map(
  Object.entries(childOptions() as AnswerLengths).map(([request, length]) => [
    request,
    Buffer.alloc(length, " "),
  ]),
);

const server = createServer({ noDelay: true }, (request, response) => {
  let body = "";
  request.setEncoding("utf8");
  request.on("data", (text: string) => (body += text));
  request.on("end", () => {
    if (body !== "") JSON.parse(body);
    const answer = answers.get(`${request.method} ${request.url}`) ?? Buffer.alloc(0);
    const headers = { "content-type": "application/json", "content-length": answer.length, "book-index": 1 };
    response.writeHead(request.method === "POST" ? 201 : 200, headers).end(answer);
  });
});

// A page's socket gets the shortest answer to each message. The bench masks with zeros, and sends one message at a time.
const socketAnswers = Object.entries({ ...ANSWERS, placeBet: "betConfirmed" }).map(([asked, type]) => ({
  asked: `"type":"${asked}"`,
  frame: frameOf(type),
}));
server.on("upgrade", (_, socket) => {
  socket.on("error", () => socket.destroy()).on("end", () => socket.end());
  socket.on("data", (bytes: Buffer) => {
    const answer = socketAnswers.find(({ asked }) => bytes.includes(asked));
    if (answer !== undefined) socket.write(answer.frame, "latin1");
  });
  const head = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n";
  socket.write(head + frameOf("welcome"), "latin1");
});
server.listen(0, "127.0.0.1", 65_535, () => process.send?.((server.address() as AddressInfo).port));

function frameOf(type: string): string {
  const text = JSON.stringify({ type });
  return String.fromCharCode(0x81, text.length) + text;
}
