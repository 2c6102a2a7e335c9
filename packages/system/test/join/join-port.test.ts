// @module-tag linux
// Both sides of a join, over TLS on loopback. A list stands for the log.
import { freePort, newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import type { ListedAdmitter } from "../../src/cluster-machine/join/admit-listed.ts";
import { askToJoin, findMember } from "../../src/cluster-machine/join/ask-to-join.ts";
import { certify, createAuthority } from "../../src/cluster-machine/join/certificates.ts";
import { IssuedTokens } from "../../src/cluster-machine/join/issued-tokens.ts";
import { openJoinPort } from "../../src/cluster-machine/join/join-port.ts";
import { writeKeyPair } from "../../src/cluster-machine/join/machine.ts";

const FIRST = { nodeId: "node1", address: "127.0.0.1:8101", voter: true, reachable: true };
const NEWCOMER = { address: "127.0.0.2:8101" };

async function startMember() {
  const [folder, authority] = [newFolder(), await createAuthority()];
  writeKeyPair(folder, "authority", authority);
  const address = { host: "127.0.0.1", port: await freePort() };
  const tokens = new IssuedTokens(folder);
  const issue = () => tokens.issue(address, 3_600_000);
  const members = [FIRST];
  const failures: Error[] = [];
  const admitter: ListedAdmitter = {
    placement: () => undefined,
    joinSecret: { requireInForce: async () => undefined, noteEmptied: async () => undefined },
    node: {
      members: async () => ({ nodeId: "node1", leader: "node1", members: [...members] }),
      async change(change) {
        if (failures.length > 0) throw failures.pop();
        // A commit takes as long as a handshake, so a request that is already on its way arrives meanwhile.
        await findMember(issue());
        if (change.type === "add-learner") members.push({ ...change, voter: false, reachable: true });
        return undefined;
      },
    },
    tokens,
    address: FIRST.address,
    secrets: () => ({
      clusterId: "book",
      clusterSecret: "secret",
      authority,
      settings: { variables: {}, files: {} },
    }),
    patienceMs: 0,
  };
  const tls = { own: await certify(authority, "node1"), ca: authority.cert };
  onTestFinished(
    await openJoinPort({ ...tls, address, admitter, accountsPort: undefined, say: () => undefined }),
  );
  return { issue, members, failures, ca: authority.cert };
}

it("admits only one of two machines that ask for the same address at once", async () => {
  const { issue, members, ca } = await startMember();
  const answers = await Promise.allSettled([issue(), issue()].map((token) => askToJoin(token, ca, NEWCOMER)));
  expect(answers.filter(({ status }) => status === "rejected")).toMatchObject([
    { reason: { message: expect.stringContaining("has the address") } },
  ]);
  expect(members).toHaveLength(2);
});

it("keeps the cause of its own failure to itself, and admits the next request", async () => {
  const { issue, failures, ca } = await startMember();
  const token = issue();
  failures.push(new Error("The disk is full."));
  await expect(askToJoin(token, ca, NEWCOMER)).rejects.toThrow(
    /^the member has failed, and its own output says why$/,
  );
  expect(await askToJoin(token, ca, NEWCOMER)).toMatchObject({ clusterId: "book" });
});

it("sends no token to a member of another cluster", async () => {
  const [own, other] = [await startMember(), await startMember()];
  const misdirected = { ...own.issue(), address: other.issue().address };
  await expect(findMember(misdirected)).rejects.toThrow("does not belong to the cluster");
  await expect(askToJoin(misdirected, own.ca, NEWCOMER)).rejects.toThrow("the token was not sent");
});
