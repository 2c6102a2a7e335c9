import { type Answer, HttpClient, type RequestOptions } from "@quorumbook/client";
import { isWrite, type WriteRequest } from "./write.ts";

/** Hands every write to `send`, so that no request of the page can pass it by. */
export class WritingClient extends HttpClient {
  readonly #send: <Value>(request: WriteRequest) => Promise<Answer<Value>>;

  constructor(
    ports: ConstructorParameters<typeof HttpClient>[0],
    send: <Value>(request: WriteRequest) => Promise<Answer<Value>>,
  ) {
    super(ports);
    this.#send = send;
  }

  override request<Value>(
    method: string,
    path: string,
    options: RequestOptions = {},
  ): Promise<Answer<Value>> {
    // `send` makes the keys, so that no form can lose one.
    const rest = { ...options };
    delete rest.key;
    return isWrite(method, path) ? this.#send({ ...rest, method, path }) : super.request(method, path, rest);
  }

  attempt(request: WriteRequest): Promise<Answer<unknown>> {
    return super.request(request.method, request.path, request);
  }
}
