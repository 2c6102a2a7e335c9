import { describe, expect, test } from "vitest";
import {
  dialerHandshake,
  listenerHandshake,
  type HandshakeStep,
  type Self,
} from "../../src/transport/handshake-session.ts";
import { decodeHandshake, encodeHandshake, PROTOCOL_VERSION } from "../../src/transport/handshake.ts";
import { nodeId } from "../../src/units.ts";

function self(id: string, options: Partial<Self> = {}): Self {
  return {
    clusterId: "c",
    nodeId: nodeId(id),
    incarnation: `${id}-1`,
    epoch: "",
    secret: "shared",
    ...options,
  };
}

/** Runs the handshake to its end, and returns each side's last step. */
async function greet(
  dialer: Self,
  listener: Self,
  options: { to?: string; admit?: () => Promise<string | undefined> } = {},
): Promise<{ dialer: HandshakeStep; listener: HandshakeStep }> {
  const admit = options.admit ?? (async () => undefined);
  const calling = dialerHandshake(dialer, nodeId(options.to ?? listener.nodeId), admit);
  const called = listenerHandshake(listener, {
    certifies: () => true,
    admit,
  });
  const last: { dialer: HandshakeStep; listener: HandshakeStep } = { dialer: {}, listener: {} };
  for (let next: Uint8Array | undefined = calling.hello; next !== undefined;) {
    last.listener = await called.receive(next);
    if (last.listener.reply === undefined) break;
    last.dialer = await calling.receive(last.listener.reply);
    next = last.dialer.reply;
  }
  return last;
}

describe("two nodes in a handshake", () => {
  test("admit each other when cluster, ids and secret are right", async () => {
    expect(await greet(self("a"), self("b"))).toMatchObject({
      dialer: { admitted: "b" },
      listener: { admitted: "a" },
    });
    expect(await greet(self("a"), self("b"))).toMatchObject({ dialer: { admitted: "b" } });
  });

  test("admit each other only at adjacent steps of a secret rotation", async () => {
    const steps = [
      { secret: "old" },
      { secret: "old", otherSecret: "new" },
      { secret: "new", otherSecret: "old" },
      { secret: "new" },
    ];
    for (const [i, one] of steps.entries()) {
      for (const [j, other] of steps.entries()) {
        const { dialer } = await greet(self("a", one), self("b", other));
        expect("admitted" in dialer, `steps ${i} and ${j}`).toBe(Math.abs(i - j) <= 1);
      }
    }
  });

  test("use this version with a newer program that still supports it", async () => {
    const called = listenerHandshake(self("b"), {
      certifies: () => true,
      admit: async () => undefined,
    });
    const hello = decodeHandshake(dialerHandshake(self("a"), nodeId("b"), async () => undefined).hello);
    const newer = { ...hello, version: PROTOCOL_VERSION + 1, versionMin: 1 } as typeof hello;
    const { reply } = await called.receive(encodeHandshake(newer));
    expect(decodeHandshake(reply as Uint8Array)).toMatchObject({
      type: "welcome",
      version: PROTOCOL_VERSION,
    });
  });

  test.each([
    [3, 5, "a"],
    [7, 8, "b"],
  ])("refuse the versions %i to %i, and say that %s must be upgraded", async (versionMin, version, older) => {
    const called = listenerHandshake(self("b"), { certifies: () => true, admit: async () => undefined });
    const hello = decodeHandshake(dialerHandshake(self("a"), nodeId("b"), async () => undefined).hello);
    const step = await called.receive(encodeHandshake({ ...hello, version, versionMin } as typeof hello));
    expect(step).toMatchObject({ refusal: expect.stringContaining(`Stop ${older}, and start it`) as string });
  });

  test.each([
    ["another cluster's", self("a", { clusterId: "other" }), /cluster other/],
    ["a wrong secret's", self("a", { secret: "guess" }), /secret/],
    ["no id at all", self("a", { nodeId: "../.." as never }), /not a node id/],
  ])("refuse %s hand", async (_what, dialer, reason) => {
    const { dialer: heard } = await greet(dialer, self("b"));
    expect(heard).toMatchObject({ refusal: expect.stringMatching(reason) as string });
  });

  test("notice that another node answers at the address", async () => {
    const { listener } = await greet(self("a"), self("b"), { to: "c" });
    expect(listener).toMatchObject({ refusal: expect.stringContaining("meant for c") as string });
  });

  test("refuse a peer that either node does not admit", async () => {
    const refused = await greet(self("a"), self("b"), { admit: async () => "other data than before" });
    expect(refused.dialer).toMatchObject({ refusal: "other data than before" });
  });

  test("agree on the highest common version, or refuse", async () => {
    const called = listenerHandshake(self("b"), {
      certifies: () => true,
      admit: async () => undefined,
    });
    const hello = decodeHandshake(dialerHandshake(self("a"), nodeId("b"), async () => undefined).hello);
    expect(
      await called.receive(encodeHandshake({ ...hello, version: 99, versionMin: 98 } as typeof hello)),
    ).toMatchObject({
      refusal: expect.stringContaining("versions 98 to 99") as string,
    });
  });

  test("refuse a reflected proof and an out-of-order message", async () => {
    const called = listenerHandshake(self("b"), {
      certifies: () => true,
      admit: async () => undefined,
    });
    const { hello } = dialerHandshake(self("a"), nodeId("b"), async () => undefined);
    const welcome = decodeHandshake((await called.receive(hello)).reply ?? new Uint8Array());
    if (welcome.type !== "welcome") throw new Error("a welcome was expected");
    const mirrored = encodeHandshake({ type: "proof", proof: welcome.proof });
    expect(await called.receive(mirrored)).toMatchObject({
      refusal: expect.stringContaining("secret") as string,
    });
    expect(await called.receive(hello)).toMatchObject({ refusal: "unexpected handshake message: hello" });
  });

  test("refuse what is not a handshake", async () => {
    const called = listenerHandshake(self("b"), {
      certifies: () => true,
      admit: async () => undefined,
    });
    for (const text of ["", "{", "[]", "null", '{"protocol":"quorumbook-raft","type":"hello","version":1}']) {
      expect(await called.receive(Buffer.from(text))).toHaveProperty("refusal");
    }
  });
});
