// A listed machine and a member speak real TLS on loopback. The member's log is a stand-in.
import { createServer, type TLSSocket } from "node:tls";
import { createBackupKey } from "@quorumbook/server-kit";
import { assertNo, freeEntryPort, newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { joinAddress, listenAt, raftAddress } from "../../src/cluster-machine/join/addresses.ts";
import type { ListedAdmitter } from "../../src/cluster-machine/join/admit-listed.ts";
import { type Applicant, askAsListed, membersAmong } from "../../src/cluster-machine/join/ask-as-listed.ts";
import { exchange } from "../../src/cluster-machine/join/ask-to-join.ts";
import { certify, createAuthority } from "../../src/cluster-machine/join/certificates.ts";
import { IssuedTokens } from "../../src/cluster-machine/join/issued-tokens.ts";
import { openJoinPort } from "../../src/cluster-machine/join/join-port.ts";
import {
  CALL_BACK_PROTOCOL,
  callStranger,
  LISTED_PROTOCOL,
  proofOf,
} from "../../src/cluster-machine/join/listed-call.ts";
import type { ClusterMember, MemberChange } from "../../src/supervisor/own-node.ts";

const [MEMBER, LISTED, UNLISTED] = ["127.0.0.1", "127.0.0.2", "127.0.0.3"];
const secret = "the join secret";
const [authority, own, { publicKey: memberKey }] = await Promise.all([
  createAuthority(),
  createAuthority(),
  createBackupKey(),
]);

/** @param earlier the members that have the listed machine's address */
async function newMember(earlier: readonly Omit<ClusterMember, "address">[] = []) {
  const port = await freeEntryPort();
  const [address, listed] = [raftAddress(MEMBER, port), raftAddress(LISTED, port)];
  const members = [
    { nodeId: "node1", address, voter: true, reachable: true },
    ...earlier.map((one) => ({ ...one, address: listed })),
  ];
  const changes: MemberChange[] = [];
  const emptied: string[] = [];
  const admitter: ListedAdmitter = {
    address,
    patienceMs: 0,
    tokens: new IssuedTokens(newFolder()),
    node: {
      members: async () => ({ nodeId: "node1", leader: "node1", members }),
      change: async (change) => void changes.push(change),
    },
    secrets: () => ({
      clusterId: "book",
      clusterSecret: "hush",
      authority,
      settings: { variables: {}, files: {} },
      accountsAt: "accountant",
    }),
    placement: () => ({ host: MEMBER, others: [LISTED], secret }),
    joinSecret: {
      requireInForce: async () => undefined,
      noteEmptied: async (ids) => void emptied.push(...ids),
    },
  };
  const tls = { own: await certify(authority, "node1"), ca: authority.cert };
  onTestFinished(
    await openJoinPort({
      ...tls,
      address: joinAddress(MEMBER, port),
      admitter,
      accountsPort: undefined,
      say: () => undefined,
    }),
  );
  return {
    port,
    listed,
    changes,
    emptied,
    ask: (more: Partial<Applicant> = {}, member = MEMBER) =>
      askAsListed(member, { host: LISTED, secret, port, own, memberKey, ...more }),
    call: async () =>
      (await callStranger(joinAddress(MEMBER, port), LISTED_PROTOCOL, own)) ?? expect.fail("no answer"),
    standIn: async (host: string, protocol: string, serve?: (socket: TLSSocket) => void) => {
      const server = createServer({ ...authority, ALPNProtocols: [protocol] }, (socket) =>
        serve?.(socket.on("error", () => socket.destroy())),
      );
      await listenAt(server, joinAddress(host, port));
      onTestFinished(() => void server.close());
    },
  };
}

/** A member that must admit nobody. That is checked at the test's end, even if another check has failed. */
async function newRefusingMember(...earlier: Parameters<typeof newMember>) {
  const member = await newMember(...earlier);
  onTestFinished(() => assertNo("wrongly granted access", () => expect(member.changes).toEqual([])));
  return member;
}

it("gives an empty disk a new id, in place of the voter and of a learner that never came", async () => {
  const { ask, changes, emptied, listed } = await newMember([
    { nodeId: "never-came", voter: false, reachable: false },
    { nodeId: "lost", voter: true, reachable: false },
  ]);
  const { grant, nodeId } = await ask();
  expect(grant).toMatchObject({ clusterSecret: "hush", replaces: "lost" });
  expect(changes).toEqual([
    { type: "remove", nodeId: "never-came" },
    { type: "add-learner", nodeId, address: listed },
  ]);
  expect(emptied).toEqual(["never-came", "lost"]);
});

it.each([
  [{ nodeId: "alive", voter: true, reachable: true }, "still responds"],
  [{ nodeId: "accountant", voter: true, reachable: false }, "the only copy of the accounts"],
])("does not replace %j", async (member, words) => {
  const { ask, emptied } = await newRefusingMember([member]);
  await expect(ask()).rejects.toThrow(words);
  expect(emptied).toEqual([]);
});

it("refuses another secret, an unlisted machine, and the proof of another connection", async () => {
  const { ask, call, listed } = await newRefusingMember();
  await expect(ask({ secret: "another" })).rejects.toThrow("has another QUORUMBOOK_JOIN_SECRET");
  await expect(ask({ host: UNLISTED })).rejects.toThrow(`do not give the address ${UNLISTED}`);
  const proof = proofOf("newcomer", secret, await call());
  expect(await exchange(await call(), { address: listed, memberKey, proof })).toEqual({
    refusal: "this member has another QUORUMBOOK_JOIN_SECRET",
  });
});

it("refuses a listed name at which nobody answers, or another machine does", async () => {
  const { call, listed, standIn } = await newRefusingMember();
  const claim = async () => {
    const socket = await call();
    return JSON.stringify(
      await exchange(socket, { address: listed, memberKey, proof: proofOf("newcomer", secret, socket) }),
    );
  };
  expect(await claim()).toContain("did not reach the machine that asks");
  await standIn(LISTED, CALL_BACK_PROTOCOL);
  expect(await claim()).toContain("did not reach the machine that asks");
});

it("takes no grant from a server that only sends the machine's own proof back", async () => {
  const { ask, standIn } = await newMember();
  await standIn(UNLISTED, LISTED_PROTOCOL, (socket) =>
    socket.once("data", (line) => socket.end(String(line).replace("{", '{"grant":{},'))),
  );
  await expect(ask({}, UNLISTED)).rejects.toThrow("has not proved");
});

it("does not take a waiting machine for a member", async () => {
  const { port, standIn } = await newMember();
  await standIn(LISTED, CALL_BACK_PROTOCOL);
  expect(await membersAmong([LISTED, MEMBER], port)).toEqual([MEMBER]);
});
