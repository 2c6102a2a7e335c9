import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { DataFolder, markJoined, readMarker } from "../../src/data-folder/data-folder.ts";

const open = (path: string) =>
  DataFolder.open(path, { nodes: undefined, nodesDefault: 3, log: "raft-store", fresh: false });
const formatIn = (path: string) =>
  (JSON.parse(readFileSync(join(path, "quorumbook.json"), "utf8")) as { format: number }).format;

function folderWith(marker: string): string {
  const path = mkdtempSync(join(tmpdir(), "quorumbook-folder-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  writeFileSync(join(path, "quorumbook.json"), marker);
  return path;
}

const RELEASED = '{"format":1,"clusterId":"book","clusterSecret":"hush","nodes":3,"adminMade":true}';

describe("the marker of a data folder", () => {
  it.each([
    [["fresh"], true],
    [[], false],
    [["fresh, set up"], false],
    [["fresh", "set up"], false],
    [["fresh", "restored"], false],
    [["fresh, set up", "fresh"], true],
  ])("after the starts %j and a plain one, calls the book plain: %s", (starts: string[], isPlain) => {
    const path = folderWith(RELEASED);
    for (const start of [...starts, "plain"]) {
      const fresh = start.includes("fresh");
      const folder = DataFolder.open(path, { nodes: 3, nodesDefault: 3, log: "raft-store", fresh });
      if (start === "restored") folder.adopt(true);
      else folder.begin({ isPlain: !start.includes("set up") });
      folder.release();
    }
    expect(readMarker(path)?.isPlain === true).toBe(isPlain);
  });

  it("remembers that a restored book was plain, until it runs with settings", () => {
    const path = folderWith(RELEASED);
    const folder = DataFolder.open(path, { nodes: 3, nodesDefault: 3, log: "raft-store", fresh: false });
    folder.adopt(true, false, true);
    folder.begin({ isPlain: true });
    expect(readMarker(path)).toMatchObject({ isPlain: false, wasPlain: true });
    folder.begin({ isPlain: false });
    folder.release();
    expect(readMarker(path)?.wasPlain).toBe(false);
  });

  it.each([
    [{ joined: 1 }, 1],
    [{ removed: ["node2"] }, 2],
    [{ rebuilt: { node2: 1 } }, 2],
    [{ rebuilding: { name: "node2", oldId: "node2", votes: true } }, 2],
  ])("with %j has format %i, and release 0.2.0 reads only the first", (change, format) => {
    const path = folderWith(RELEASED);
    const folder = open(path);
    folder.remember(change);
    folder.release();
    expect(formatIn(path)).toBe(format);
    const again = open(path);
    again.release();
    expect(again.marker).toEqual({ ...JSON.parse(RELEASED), ...change, format });
  });

  it("has format 2 on a machine that has joined", () => {
    const path = folderWith("");
    markJoined(path, { clusterId: "book", clusterSecret: "hush" });
    expect(formatIn(path)).toBe(2);
  });

  it("is named when it is damaged, and is not quoted", () => {
    const path = folderWith(RELEASED.replace('"hush', "#hush"));
    expect(() => open(path)).toThrow(/^(?!.*hush).*quorumbook.json is damaged/);
  });

  it("is refused in a newer format", () => {
    expect(() => open(folderWith('{"format":3}'))).toThrow("unknown format");
  });
});
