import { expect, it } from "vitest";
import { chooseSockets } from "../../src/uws/choose-sockets.ts";
import { loadUws } from "../../src/uws/load-uws.ts";

it("is used whenever it is installed", () => {
  const uws = loadUws();
  expect(loadUws()).toBe(uws);
  for (const choice of ["auto", "uws"] as const) {
    expect(chooseSockets(choice)).toMatchObject({ uws, sockets: "uws" });
  }
});
