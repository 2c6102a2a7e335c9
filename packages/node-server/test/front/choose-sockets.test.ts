import { ConfigError } from "@quorumbook/server-kit";
import { describe, expect, it } from "vitest";
import { chooseSockets } from "../../src/uws/choose-sockets.ts";
import { UwsUnavailableError } from "../../src/uws/load-uws.ts";

describe("without uWebSockets.js", () => {
  const missing = (): never => {
    throw new UwsUnavailableError("it is not installed");
  };

  it("the node uses Node's own server and ws, and logs why", () => {
    expect(chooseSockets("auto", missing)).toEqual({
      uws: undefined,
      sockets: "ws",
      why: "uWebSockets.js cannot be loaded: it is not installed",
    });
  });

  it("a node that requires it does not start", () => {
    expect(() => chooseSockets("uws", missing)).toThrow(
      new ConfigError("QUORUMBOOK_SOCKETS", "uWebSockets.js cannot be loaded: it is not installed"),
    );
  });

  it("no error of another kind is hidden", () => {
    const broken = (): never => {
      throw new TypeError("a bug");
    };
    expect(() => chooseSockets("auto", broken)).toThrow(TypeError);
  });
});

it("a node that is told to use ws does not look for uWebSockets.js", () => {
  const load = (): never => {
    throw new TypeError("it was looked for");
  };
  expect(chooseSockets("ws", load)).toMatchObject({ uws: undefined, sockets: "ws" });
});
