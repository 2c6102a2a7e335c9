// A reader's terminal, which keeps its variables from one pasted block to the next.
import { Program } from "@quorumbook/test-support";
import { expect } from "vitest";

const PROMPT = "<end of the block>";

/** @returns a function that runs a block, expects each of its commands to succeed, and returns what it printed */
export function openShell(
  options: ConstructorParameters<typeof Program>[1] = {},
): (block: string) => Promise<string> {
  // Node's pipes are sockets, which cannot be opened as /dev/stderr.
  const shell = new Program(["sh", "-c", "bash -u -o pipefail 2>&1 | cat"], options);
  shell.child.stdin?.write(`trap 'echo "FAILED: $BASH_COMMAND"' ERR\n`);
  let blocks = 0;
  return async (block) => {
    shell.child.stdin?.write(`{ ${block}\n} </dev/null\nprintf '${PROMPT}'\n`);
    await shell.says(PROMPT, ++blocks);
    const printed = shell.output.split(PROMPT)[blocks - 1]!;
    expect(printed, block).not.toMatch(/FAILED|urn:quorumbook:problem|^null$/m);
    return printed;
  };
}
