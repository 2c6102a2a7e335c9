// Real nodes join a running system, and the entry point sends requests to them.
import { startSystem } from "@quorumbook/test-support/system";
import { describe, expect, it } from "vitest";
import { askBook } from "./support/ask-book.ts";

describe("a node that joins", () => {
  it("is a learner, or a voter, behind the same entry point, and is there after a restart", async () => {
    // `init` sets this for an operator, and the supervisor has no passkey.
    const system = await startSystem({ QUORUMBOOK_ADMIN_SECOND_FACTOR: "1" });
    const { control } = system;
    const answersAtEntry = (nodeId: string) =>
      expect.poll(async () => (await askBook(`${system.origin}/api/cluster`)).json).toMatchObject({ nodeId });
    expect(await control.join(false)).toMatch(/^node4 has joined as a learner/);
    expect(await control.join(true)).toMatch(/^node5 has joined with a vote/);
    const roles = async () =>
      (await system.nodes()).map(({ role }) => (role === "leader" ? "follower" : role));
    const expected = ["follower", "follower", "follower", "learner", "follower"];
    // The promotion can be committed before node5 has it.
    await expect.poll(roles).toEqual(expected);
    await answersAtEntry("node4");
    await answersAtEntry("node5");
    await system.stop();
    await system.start();
    await expect.poll(roles).toEqual(expected);
    await answersAtEntry("node4");
  });
});
