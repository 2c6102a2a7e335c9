import { describe, expect, test } from "vitest";
import { PredecodedCommands } from "../src/driver/commands/predecoded-commands.ts";
import { entries } from "./storage/fixtures.ts";

/** Returns a new object each time, and throws on "poison". */
function ahead(): PredecodedCommands<{ text: string }> {
  return new PredecodedCommands({
    encode: ({ text }) => Buffer.from(text),
    decode: (bytes) => {
      const text = Buffer.from(bytes).toString();
      if (text === "poison") throw new Error("cannot be read");
      return { text };
    },
  });
}

describe("predecoded commands", () => {
  test("are reused when their entries are applied", () => {
    const commands = ahead();
    const next = entries(5, 8);
    const announced = commands.decode(next);
    expect(announced).toHaveLength(4);
    for (const [at, entry] of next.entries()) expect(commands.take(entry)).toBe(announced[at]);
  });

  test("are not returned for other entries", () => {
    const commands = ahead();
    commands.decode(entries(5, 8, { data: "ahead" }));
    for (const index of [4, 9]) {
      const [entry] = entries(index, index, { data: "own" });
      if (entry === undefined) throw new Error("no entry");
      expect(commands.take(entry)).toEqual({ text: "own" });
    }
  });

  test("stop at an unreadable command, which fails when it is applied", () => {
    const commands = ahead();
    const [bad] = entries(6, 6, { data: "poison" });
    if (bad === undefined) throw new Error("no entry");
    const announced = commands.decode([...entries(5, 5), bad, ...entries(7, 7)]);
    expect(announced).toHaveLength(1);
    expect(() => commands.take(bad)).toThrow("cannot be read");
  });

  test("stop at an entry that is not a command", () => {
    const commands = ahead();
    const [own] = entries(6, 6);
    if (own === undefined) throw new Error("no entry");
    expect(commands.decode([...entries(5, 5), { ...own, type: "digest" }, ...entries(7, 7)])).toHaveLength(1);
  });
});
