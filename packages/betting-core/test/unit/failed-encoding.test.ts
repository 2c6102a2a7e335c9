import { expect, test } from "vitest";
import { writeBody } from "../../src/kernel/apply/command-codec.ts";
import { COMMANDS, encodeCommand } from "../../src/all-features/declared.ts";
import { amount, type Command, userId } from "../../src/index.ts";

test.each([encodeCommand, (command: Command) => writeBody(COMMANDS as never, command).slice()])(
  "a command that cannot be encoded leaves no bytes behind",
  (encode) => {
    const deposit: Command = { type: "deposit", actor: userId("1"), amount: amount(5) };
    const bytes = encode(deposit);
    const incomplete = { type: "createGame", actor: userId("1"), question: "Rain?" } as Command;
    expect(() => encode(incomplete)).toThrow(TypeError);
    expect(encode(deposit)).toEqual(bytes);
  },
);
