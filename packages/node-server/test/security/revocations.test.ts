// @module-tag feature
import { userId } from "@quorumbook/betting-core";
import { describe, expect, it } from "vitest";
import { Revocations } from "../../src/security/revocations.ts";

const ANN = { userId: userId("7"), role: "bettor", keyId: "key-1", expiresAt: 0 } as const;

function revocations() {
  const told: unknown[] = [];
  const failures: unknown[] = [];
  const asked: string[] = [];
  let answer: () => unknown = () => ({ items: [] });
  const list = new Revocations({
    url: new URL("http://auth.invalid/internal/revocations"),
    onRevoked: (users) => told.push(users),
    fetchList: async (url) => {
      asked.push(url.search);
      return answer();
    },
  });
  return {
    list,
    told,
    asked,
    failures,
    hear: async (next: () => unknown) => {
      answer = next;
      await list.ask().catch((error: unknown) => failures.push(error));
    },
  };
}

const fails = (): never => {
  throw new TypeError("fetch failed");
};

describe("revocations", () => {
  it("invalidate only that user's earlier tokens", async () => {
    const { list, hear } = revocations();
    expect(list.isRevoked({ ...ANN, issuedAt: 99 })).toBe(false);
    await hear(() => ({ items: [{ userId: "7", notBefore: 100 }] }));
    expect(list.isRevoked({ ...ANN, issuedAt: 99 })).toBe(true);
    expect(list.isRevoked({ ...ANN, issuedAt: 100 })).toBe(false);
    expect(list.isRevoked({ ...ANN, userId: userId("8"), issuedAt: 99 })).toBe(false);
  });

  it("are kept for as long as a request of that user can wait in the inbox", async () => {
    const { list, hear } = revocations();
    await hear(() => ({ items: [{ userId: "7", notBefore: 100 }], at: 100_000 }));
    const after = async (hours: number) => {
      await hear(() => ({ items: [], at: 100_000 + hours * 3_600_000 }));
      return list.isRevoked({ ...ANN, issuedAt: 99 });
    };
    expect([await after(24), await after(25)]).toEqual([true, false]);
  });

  it("invalidate only the tokens of the ended session", async () => {
    const { list, told, hear } = revocations();
    const of = (sessionId: string) => ({ ...ANN, issuedAt: 99, sessionId });
    await hear(() => ({ items: [], at: 1_000, sessions: [{ id: "s", userId: "7", until: 5_000 }] }));
    expect(told).toEqual([["7"]]);
    expect(list.isRevoked(of("s"))).toBe(true);
    expect(list.isRevoked(of("t"))).toBe(false);
    expect(list.isRevoked({ ...ANN, issuedAt: 99 })).toBe(false);
    // Told once, they hold until the last of their tokens has expired.
    await hear(() => ({ items: [], at: 5_000, sessions: [] }));
    expect(list.isRevoked(of("s"))).toBe(true);
    await hear(() => ({ items: [], at: 5_001, sessions: [] }));
    expect(list.isRevoked(of("s"))).toBe(false);
    expect(told).toHaveLength(1);
  });

  it("are requested only since the last answer", async () => {
    const { asked, hear } = revocations();
    await hear(() => ({ items: [], at: 1_000, sessions: [] }));
    await hear(fails);
    await hear(() => ({ items: [] }));
    await hear(() => ({ items: [] }));
    expect(asked).toEqual(["", "?since=1000", "?since=1000", ""]);
  });

  it("are reported once, and again only if their time advances", async () => {
    const { told, hear } = revocations();
    const at = (notBefore: number) => () => ({ items: [{ userId: "7", notBefore }] });
    await hear(at(100));
    await hear(at(100));
    expect(told).toEqual([["7"]]);
    await hear(at(101));
    expect(told).toHaveLength(2);
  });

  it("stay in force while auth-server is down or answers nonsense", async () => {
    const { list, failures, hear } = revocations();
    await hear(() => ({ items: [{ userId: "7", notBefore: 100 }] }));
    const garbage = [fails, () => "<html>", () => ({ items: [{ userId: "", notBefore: 1 }] })];
    for (const answer of garbage) {
      await hear(answer);
      expect(list.isRevoked({ ...ANN, issuedAt: 99 })).toBe(true);
    }
    expect(failures).toHaveLength(3);
  });
});
