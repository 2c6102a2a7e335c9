// A member's decision on a join, over a list that stands for the log.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { createBackupKey } from "@quorumbook/server-kit";
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { admit } from "../../src/cluster-machine/join/admit.ts";
import { IssuedTokens } from "../../src/cluster-machine/join/issued-tokens.ts";
import { type Machine, writeKeyPair } from "../../src/cluster-machine/join/machine.ts";
import { nextChange, remembered } from "../../src/cluster-machine/join/next-step.ts";
import { readToken, type Token, tokenIn, tokenText } from "../../src/cluster-machine/join/token.ts";
import type { ChangeRefusal, ClusterMember, MemberChange } from "../../src/supervisor/own-node.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-admit-"));
afterAll(() => rmSync(folder, { recursive: true }));
const authority = { cert: rootCertificates[0] ?? "", key: "-----END PRIVATE KEY-----" };
writeKeyPair(folder, "authority", authority);
const tokens = new IssuedTokens(folder);
const issue = (lifeMs = 60_000, now?: number) => tokens.issue({ host: "10.0.0.1", port: 8100 }, lifeMs, now);

const member = (n: number, more: Partial<ClusterMember> = {}): ClusterMember => ({
  nodeId: `node${n}`,
  address: `10.0.0.${n}:8101`,
  voter: true,
  reachable: true,
  ...more,
});

let members: ClusterMember[];
/** The log answers like this, whatever it does. */
let nextAnswers: { refusal: ChangeRefusal; takesEffect: boolean }[];
beforeEach(() => {
  members = [member(1), member(2), member(3, { reachable: false })];
  nextAnswers = [];
});

function apply(change: MemberChange): ChangeRefusal | undefined {
  const others = members.filter(({ nodeId }) => nodeId !== change.nodeId);
  if (change.type !== "add-learner") members = others;
  else if (others.length < members.length) return { code: "membership_invalid", detail: "" };
  else
    members = [...others, { nodeId: change.nodeId, address: change.address, voter: false, reachable: false }];
  return undefined;
}

function ask(
  token: Token,
  {
    address = "10.0.0.4:8101",
    replaces = undefined as string | undefined,
    patienceMs = 0,
    memberKey = "",
  } = {},
) {
  const node = {
    members: async () => ({ nodeId: "node1", leader: "node1", members }),
    async change(change: MemberChange) {
      const next = nextAnswers.shift();
      const refusal = next?.takesEffect === false ? undefined : apply(change);
      return next?.refusal ?? refusal;
    },
  };
  const settings = { variables: {}, files: {} };
  const secrets = () => ({
    clusterId: "book",
    clusterSecret: "secret",
    authority,
    settings,
    accountsAt: "node3",
  });
  return admit(
    {
      node,
      tokens,
      address: "10.0.0.1:8101",
      secrets,
      patienceMs,
      enrol: async (nodeId) => `sealed to ${nodeId}`,
    },
    { token: tokenText(token), address, replaces, ...(memberKey !== "" && { memberKey }) },
  );
}

describe("a token", () => {
  it("puts its id into the log as a learner, and gets the secrets", async () => {
    const token = issue();
    expect(await ask(token)).toMatchObject({
      clusterSecret: "secret",
      accountsAt: "node3",
      peers: { node2: "10.0.0.2:8101" },
    });
    expect(members.at(-1)).toMatchObject({ nodeId: token.nodeId, address: "10.0.0.4:8101", voter: false });
  });

  it("gets nothing once it is used, also after its member was removed", async () => {
    const token = issue();
    await ask(token);
    await expect(ask(token, { address: "10.0.0.5:8101" })).rejects.toThrow("used already");
    members.pop();
    await expect(ask(token)).rejects.toThrow("used already");
    expect(members).toHaveLength(3);
  });

  it("gets nothing if only the log knows of its use", async () => {
    const token = issue();
    members.push(member(4, { nodeId: token.nodeId, voter: false, reachable: false }));
    await expect(ask(token)).rejects.toThrow("used already");
  });

  it("gets nothing from the millisecond of its end, and is forgotten a day later", async () => {
    const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now());
    onTestFinished(() => clock.mockRestore());
    const yesterdays = issue(0, Date.now() - 86_400_000);
    const token = issue(0);
    await expect(ask(yesterdays)).rejects.toThrow("expired at");
    await expect(ask(token)).rejects.toThrow(/expired at .* UTC/);
    const old = issue(0, Date.now() - 86_400_001);
    issue();
    await expect(ask(old)).rejects.toThrow("does not know the token");
    expect(members).toHaveLength(3);
  });

  it.each<Partial<Token>>([
    { nodeId: "node-000000" },
    { secret: "A".repeat(43) },
    { secret: "short" },
    { authority: "A".repeat(43) },
    { address: { host: "10.0.0.2", port: 8100 } },
  ])("gets nothing if it is changed, although its check fits: %j", async (change) => {
    await expect(ask({ ...issue(), ...change })).rejects.toThrow("does not know the token");
    expect(members).toHaveLength(3);
  });

  it("is not stored", () => {
    const { secret } = issue();
    const stored = join(folder, "machine/tokens");
    for (const name of readdirSync(stored))
      expect(name + readFileSync(join(stored, name), "utf8")).not.toContain(secret);
  });

  it("is not spent while the cluster has no leader", async () => {
    const token = issue();
    nextAnswers = [{ refusal: { code: "no_leader", detail: "" }, takesEffect: false }];
    await expect(ask(token)).rejects.toThrow("that needs a quorum");
    await expect(ask(token)).resolves.toBeDefined();
  });

  it("waits for a member that has not yet read its own join", async () => {
    const [token, all] = [issue(), members];
    for (members of [[], [member(2)]]) await expect(ask(token)).rejects.toThrow("has not caught up");
    const granted = ask(token, { patienceMs: 10_000 });
    members = all;
    expect(Object.keys((await granted).peers)).toEqual(["node1", "node2", "node3"]);
  });

  it("gets the cluster's values only with a sound key", async () => {
    const [token, { publicKey }] = [issue(), await createBackupKey()];
    await expect(ask(token, { memberKey: "none" })).rejects.toThrow("key is malformed");
    expect(await ask(token, { memberKey: publicKey })).toMatchObject({ sealed: `sealed to ${token.nodeId}` });
    expect(await ask(issue())).not.toHaveProperty("sealed");
  });

  it("gets the member's present address, although the log has the one on loopback", async () => {
    members = [member(1, { address: "127.0.0.1:8101" })];
    expect((await ask(issue())).peers).toEqual({ node1: "10.0.0.1:8101" });
  });

  it("is printed beside a half-written file, and is spent although a rotation has removed its folder", () => {
    const stored = join(folder, "machine/tokens");
    issue();
    writeFileSync(join(stored, "torn.tmp"), "{");
    const token = issue();
    rmSync(stored, { recursive: true });
    tokens.markUsed(token, { endsAt: 1 });
    expect(tokens.find(token)).toEqual({ endsAt: 1, isUsed: true });
  });

  it.each([
    ["membership_invalid", 10_000, "used already"],
    ["not_found", 10_000, "used already"],
    ["outcome_unknown", 0, "that needs a quorum"],
  ])("gets nothing if the log's last answer is %s", async (code, patienceMs, words) => {
    nextAnswers = [{ refusal: { code, detail: "" }, takesEffect: false }];
    await expect(ask(issue(), { patienceMs })).rejects.toThrow(words);
  });

  it("works if the log's first answer is lost", async () => {
    nextAnswers = [{ refusal: { code: "outcome_unknown", detail: "" }, takesEffect: true }];
    await expect(ask(issue(), { patienceMs: 10_000 })).resolves.toBeDefined();
    expect(members).toHaveLength(4);
  });
});

describe("a token's text", () => {
  const token = { ...issue(), address: { host: "fd00::1", port: 8100 } };
  const text = tokenText(token);
  const read = (...chunks: (string | Buffer)[]) => readToken(ReadableStream.from(chunks));

  it("is found in what people paste", async () => {
    expect(await read(`Welcome!\r\n  "${text}"\r\n`)).toEqual(token);
    expect(await read(`${text.slice(0, 80)}\n`, `${text.slice(80)}\n`)).toEqual(token);
    expect(await read(Buffer.from(`\uFEFF${text}\r\n`, "utf16le"))).toEqual(token);
    await expect(read(text.slice(0, -1))).rejects.toThrow("incomplete or was changed");
    await expect(read()).rejects.toThrow("there is no token");
  });

  it("is not waited for after a changed one, or after 16384 other characters", async () => {
    expect(await read("-".repeat(16_384), text)).toEqual(token);
    await expect(read("-".repeat(16_385), text)).rejects.toThrow("there is no token");
    const stillOpen = (async function* () {
      yield text.replace("8100", "8101");
      throw new Error("It has read on");
    })();
    await expect(readToken(stillOpen)).rejects.toThrow("was changed");
  });

  it("may name its member by a host name", async () => {
    const named = { ...token, address: { host: "book-1.internal", port: 8100 } };
    expect(await read(tokenText(named))).toEqual(named);
  });

  it("is refused with any one character changed", () => {
    for (let at = 0; at < text.length; at += 1)
      expect(
        tokenIn(`${text.slice(0, at)}${text[at] === "1" ? "2" : "1"}${text.slice(at + 1)}`),
      ).toBeUndefined();
  });
});

describe("a replacement", () => {
  it.each(["node3", "10.0.0.3", "10.0.0.3:8101"])(
    "names the dead member as %s, and takes over its accounts",
    async (replaces) => {
      const token = issue();
      const grant = await ask(token, { replaces, address: "10.0.0.3:8101" });
      expect(grant).toMatchObject({ replaces: "node3", accountsAt: token.nodeId });
      expect(Object.keys(grant.peers)).toEqual(["node1", "node2"]);
    },
  );

  it("leaves the accounts where they are if the dead member did not have them", async () => {
    members = [member(1), member(2, { reachable: false }), member(3)];
    expect(await ask(issue(), { replaces: "node2" })).toMatchObject({
      replaces: "node2",
      accountsAt: "node3",
    });
  });

  it("is refused for a living or unknown member, or a taken address, and keeps its token", async () => {
    const token = issue();
    await expect(ask(token, { replaces: "node2" })).rejects.toThrow("node2 still responds");
    await expect(ask(token, { replaces: "node7" })).rejects.toThrow("node3 at 10.0.0.3:8101");
    await expect(ask(token, { address: "10.0.0.3:8101" })).rejects.toThrow("--replace node3");
    await expect(ask(token, { address: "a,b=c:1" })).rejects.toThrow("must be an IP address");
    expect(members).toHaveLength(3);
    await expect(ask(token, { replaces: "node3" })).resolves.toBeDefined();
  });

  it("removes the learner of a join that was never finished", async () => {
    await ask(issue());
    const second = issue();
    expect(Object.keys((await ask(second)).peers)).toEqual(["node1", "node2", "node3"]);
    expect(members.map(({ nodeId }) => nodeId)).toEqual(["node1", "node2", "node3", second.nodeId]);
  });

  it("does not take the address of a learner that answers, or that the log does not remove", async () => {
    members[3] = member(4, { voter: false });
    await expect(ask(issue())).rejects.toThrow("--replace node4");
    members[3] = member(4, { voter: false, reachable: false });
    nextAnswers = [{ refusal: { code: "membership_invalid", detail: "" }, takesEffect: false }];
    await expect(ask(issue())).rejects.toThrow("cannot add a member now");
  });

  it("by its host means the one voter there, else the one learner", async () => {
    const replaced = async (...voters: boolean[]) => {
      members = [
        member(1),
        ...voters.map((voter, at) => member(at + 2, { address: `twin:${at + 1}`, voter, reachable: false })),
      ];
      return (await ask(issue(), { replaces: "twin" })).replaces;
    };
    expect([await replaced(false, true), await replaced(false)]).toEqual(["node3", "node2"]);
    await expect(replaced(true, true)).rejects.toThrow("must name one member");
  });

  it("waits for a death no longer than its patience", async () => {
    const asked = ask(issue(), { replaces: "node2" });
    const death = setImmediate(() => members.splice(1, 1));
    await expect(asked).rejects.toThrow("still responds");
    clearImmediate(death);
  });

  it("votes before it removes the old member, and trusts no list that it reads as a learner", () => {
    const machine: Machine = {
      format: 1,
      nodeId: "node4",
      host: "10.0.0.4",
      peers: { node2: "b" },
      replaces: "node3",
    };
    const seen = (...all: ClusterMember[]) => ({ nodeId: "node4", leader: "node1", members: all });
    const learning = seen(member(1), member(3), member(4, { voter: false }));
    expect(nextChange(machine, seen(member(1), member(3)))).toBeUndefined();
    expect(nextChange(machine, learning)).toEqual({ type: "promote", nodeId: "node4" });
    expect(nextChange(machine, seen(member(1), member(3), member(4)))).toEqual({
      type: "remove",
      nodeId: "node3",
    });
    expect(nextChange(machine, seen(member(1), member(4)))).toBeUndefined();
    const unstarted = member(5, { voter: false, reachable: false });
    expect(nextChange(machine, seen(member(1), member(4), unstarted))).toBeUndefined();
    expect(
      nextChange(machine, seen(member(1), member(4), { ...unstarted, address: member(4).address })),
    ).toEqual({ type: "remove", nodeId: "node5" });
    expect(remembered(machine, learning)).toBe(machine);
    expect(remembered(machine, seen(member(1), member(4)))).toEqual({
      ...machine,
      hasVoted: true,
      peers: { node1: "10.0.0.1:8101" },
    });
  });
});
