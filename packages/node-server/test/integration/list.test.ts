import { expect, it } from "vitest";
import { NODE_CASES, type NodeCase } from "../support/list-cases.ts";

it.each(Object.entries<NodeCase>(NODE_CASES))(
  "the item %s says what mends it, and then goes",
  async (kind, { says, cause }) => {
    const { list, mend } = await cause();
    const remedies = async () =>
      (await list()).filter((item) => item.kind === kind).map(({ remedy }) => remedy);
    expect(await remedies()).toEqual([expect.stringMatching(says)]);
    await mend();
    expect(await remedies()).toEqual([]);
  },
);
