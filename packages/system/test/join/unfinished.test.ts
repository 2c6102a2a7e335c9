import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { describe, expect, it, onTestFinished } from "vitest";
import { joinCommand } from "../../src/cluster-machine/join/join-command.ts";
import { DataFolder } from "../../src/data-folder/data-folder.ts";

function emptyMachine() {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-unfinished-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [data, file] = [join(folder, "data"), join(folder, "quorumbook.env")];
  return {
    folder,
    data,
    file,
    run: (...words: string[]) =>
      joinCommand(
        words,
        { QUORUMBOOK_DATA: data },
        { input: Readable.from([]), write: () => undefined },
        file,
      ),
    begin: () => {
      const opened = DataFolder.open(data, { nodes: 1, nodesDefault: 1, log: "raft-store", fresh: false });
      opened.begin();
      opened.release();
    },
  };
}

describe("a join that fails", () => {
  it.each([[[]], [["qbjoin1"]], [["--replase", "node1"]], [["--address", "nowhere"]]])(
    "with the arguments %j and no token lets no book begin, until the folder is emptied",
    async (words) => {
      const { data, run, begin } = emptyMachine();
      await expect(run(...words)).rejects.toThrow(/token|--replase|--address/);
      expect(begin).toThrow(/has not finished joining.*join-token/s);
      rmSync(data, { recursive: true });
      expect(begin).not.toThrow();
    },
  );

  it("leaves a book alone that was there before", async () => {
    const { data, run, begin } = emptyMachine();
    begin();
    await expect(run()).rejects.toThrow("is not empty");
    expect(readdirSync(data)).toEqual(["quorumbook.json"]);
  });

  it("lets the next one replace no settings that somebody else has written", async () => {
    const { file, run } = emptyMachine();
    await expect(run()).rejects.toThrow("token");
    writeFileSync(file, "PORT=9000\n");
    await expect(run()).rejects.toThrow("join replaces nothing");
    expect(readFileSync(file, "utf8")).toBe("PORT=9000\n");
  });
});

it("join --help writes nothing", async () => {
  const { folder, run } = emptyMachine();
  expect(await run("--help")).toBe(0);
  expect(readdirSync(folder)).toEqual([]);
});
