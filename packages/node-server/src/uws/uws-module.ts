// The part of uWebSockets.js that we use. The package is optional, so its types cannot be imported.

export interface UwsModule {
  App(): UwsApp;
  us_listen_socket_close(listener: UwsListener): void;
  us_socket_local_port(listener: UwsListener): number;
}

/** This handle stands for a listening port. */
export type UwsListener = object;

type Handler = (response: UwsResponse, request: UwsRequest) => void;

export interface UwsApp {
  get(pattern: string, handler: Handler): this;
  post(pattern: string, handler: Handler): this;
  any(pattern: string, handler: Handler): this;
  ws<Held>(pattern: string, behavior: UwsBehavior<Held>): this;
  /** @param take gets `false` where nothing can listen there */
  listen(host: string, port: number, options: number, take: (listener: UwsListener | false) => void): this;
  close(): this;
}

/** A request must not be used once its handler has returned. */
export interface UwsRequest {
  /** Returns the empty string for a missing header. */
  getHeader(name: string): string;
  getUrl(): string;
  getQuery(): string | undefined;
  getCaseSensitiveMethod(): string;
  forEach(take: (name: string, value: string) => void): void;
}

/** Every method throws once the request was answered, or its client is gone. */
export interface UwsResponse {
  onAborted(then: () => void): this;
  /** The memory of a chunk is taken back when the handler returns. */
  onData(take: (chunk: ArrayBuffer, isLast: boolean) => void): this;
  onWritable(resume: (offset: number) => boolean): this;
  /** What is written in the call goes out together. */
  cork(write: () => void): this;
  writeStatus(status: string): this;
  writeHeader(name: string, value: string): this;
  end(body: string | Uint8Array, close?: boolean): this;
  endWithoutBody(bytes: number): this;
  /** @returns whether all was taken, and whether that was the end of the answer */
  tryEnd(chunk: Uint8Array, bytes: number): [taken: boolean, isDone: boolean];
  getWriteOffset(): number;
  getRemoteAddressAsText(): ArrayBuffer;
  /** @param held what {@link UwsSocket.getUserData} gives */
  upgrade(held: object, key: string, protocol: string, extensions: string, context: UwsContext): void;
  close(): this;
}

/** An upgrade must pass this object on as it came. */
export type UwsContext = object;

export interface UwsBehavior<Held> {
  readonly maxPayloadLength: number;
  readonly idleTimeout: number;
  readonly sendPingsAutomatically: boolean;
  readonly maxBackpressure: number;
  readonly upgrade: (response: UwsResponse, request: UwsRequest, context: UwsContext) => void;
  readonly open: (socket: UwsSocket<Held>) => void;
  readonly message: (socket: UwsSocket<Held>, message: ArrayBuffer, isBinary: boolean) => void;
  readonly drain: (socket: UwsSocket<Held>) => void;
  readonly ping: (socket: UwsSocket<Held>) => void;
  readonly pong: (socket: UwsSocket<Held>) => void;
  readonly close: (socket: UwsSocket<Held>) => void;
}

export interface UwsSocket<Held> {
  getUserData(): Held;
  send(message: string | Uint8Array, isBinary: boolean): number;
  sendFirstFragment(text: string, isBinary: boolean): number;
  sendFragment(text: string): number;
  sendLastFragment(text: string): number;
  cork(write: () => void): this;
  getBufferedAmount(): number;
  ping(): number;
  /** Sends a close frame. */
  end(code: number, reason: string): void;
  /** Cuts the connection. */
  close(): void;
}
