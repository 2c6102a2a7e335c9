import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { DataFolder } from "../../src/data-folder/data-folder.ts";
import { noteStart } from "../../src/data-folder/last-start.ts";
import { typedCommand } from "../../src/lib/typed-command.ts";
import { networkAdvice, roomOrigins } from "../../src/start/room-network.ts";
import { refuseRoomAsBook, withRoomSettings } from "../../src/start/room-settings.ts";
import { networkOrigins } from "../../src/start/outside.ts";

function bookIn(isRoom: boolean) {
  const path = mkdtempSync(join(tmpdir(), "quorumbook-room-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const folder = DataFolder.open(path, {
    nodes: 1,
    nodesDefault: 1,
    log: "raft-store",
    fresh: false,
    isRoom,
  });
  folder.begin();
  folder.release();
  return { QUORUMBOOK_DATA: path };
}

it("a room and another book never share a folder, even with --fresh", () => {
  const [book, room] = [bookIn(false), bookIn(true)];
  expect(() => withRoomSettings(["--room", "--fresh"], book)).toThrow("not a room");
  expect(() => withRoomSettings([], { ...book, QUORUMBOOK_ROOM: "1" })).toThrow("npm run room");
  expect(() => refuseRoomAsBook(room)).toThrow("holds a room");
  expect(() => refuseRoomAsBook(withRoomSettings(["--room"], room))).not.toThrow();
});

it("a room ignores the settings that lead to another book", () => {
  const env = withRoomSettings(["--room"], {
    PORT: "9000",
    DATABASE_URL: "other",
    QUORUMBOOK_BACKUP_URL: "other",
  });
  expect(env).toMatchObject({ PORT: "9000", QUORUMBOOK_DATA: "./data-room" });
  expect(Object.values(env)).not.toContain("other");
});

it.each([
  { docker0: "172.17.0.1", virbr0: "192.168.122.1", eth0: "192.168.1.2", wlp3s0: "10.1.2.3" },
  { bridge100: "192.168.64.1", utun3: "100.64.0.1", en0: "10.1.2.3" },
  { "vEthernet (WSL)": "192.168.80.1", "Ethernet 2": "192.168.56.1", Ethernet: "10.1.2.3" },
])("phones get the address on the real network among %j", (addresses) => {
  const interfaces = Object.fromEntries(
    Object.entries(addresses).map(([name, address]) => [name, [{ address, family: "IPv4" }]]),
  );
  const origins = networkOrigins({ host: "0.0.0.0", port: 8080 }, () => interfaces as never);
  expect(origins[0]).toBe("http://10.1.2.3:8080");
  expect(origins).toHaveLength(Object.keys(addresses).length);
});

const LISTENER = { host: "172.17.0.2", port: 8080 };

it("the host can name the phones' address", () => {
  const env = withRoomSettings(["--room"], { QUORUMBOOK_ORIGIN: "https://Quiz.example/" });
  expect(roomOrigins(LISTENER, env)).toEqual(["https://quiz.example"]);
  expect(networkAdvice(LISTENER, env, "wsl2").join()).not.toContain("WSL2");
  expect(() => withRoomSettings(["--room"], { QUORUMBOOK_ORIGIN: "quiz.example" })).toThrow("such as https:");
});

it("under WSL2 and in a container, the terminal says how phones can reach the room", () => {
  expect(networkAdvice(LISTENER, {}, "wsl2").join()).toMatch(
    /Windows 11.*mirrored.*HyperVRule.*8080.*wsl --shutdown.*QUORUMBOOK_ORIGIN/,
  );
  expect(networkAdvice(LISTENER, {}, "container").join()).toMatch(/QUORUMBOOK_ORIGIN.*QUORUMBOOK_ADMIN/);
});

it("the command for a tunnel has both of its variables, and keeps the room's port and folder", () => {
  const commandFor = (given: NodeJS.ProcessEnv) =>
    networkAdvice(LISTENER, withRoomSettings(["--room"], given), undefined)
      .at(-1)!
      .trim();
  const tunnel = "QUORUMBOOK_ORIGIN=https://ADDRESS QUORUMBOOK_GATEWAY_BALANCERS=127.0.0.1 npm run room";
  expect(commandFor({})).toBe(tunnel);
  expect(commandFor({ PORT: "9000", QUORUMBOOK_DATA: "/srv/pub quiz" })).toBe(
    tunnel.replace("npm run", "PORT=9000 QUORUMBOOK_DATA='/srv/pub quiz' npm run"),
  );
});

it("the command for a tunnel does not name the port of an earlier room", () => {
  const room = bookIn(true);
  noteStart(room.QUORUMBOOK_DATA, 9000);
  expect(networkAdvice(LISTENER, room, undefined).at(-1)).not.toContain("PORT=");
});

it("a checkout starts a room by its own script", () => {
  expect(typedCommand("start --room", false)).toBe("npm run room");
  expect(typedCommand("start --room --fresh", false)).toBe("npm run room -- --fresh");
});
