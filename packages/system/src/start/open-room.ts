// The last step of `start --room`: it gives a new room its code, and tells the host what to open.
import { virtualNetwork } from "@quorumbook/raft-store/platform";
import { HOST } from "../config/ports.ts";
import type { Settings } from "../config/settings.ts";
import { CommandError } from "../lib/command-error.ts";
import { commandTable } from "../lib/command-table.ts";
import { type HttpCall, httpJson } from "../lib/http-json.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { hostLink } from "./host-link.ts";
import { networkAdvice, roomOrigins } from "./room-network.ts";

/** @param isNew a room that the host has closed stays closed after a restart. @returns the banner */
export async function openRoom(settings: Settings, env: NodeJS.ProcessEnv, isNew: boolean): Promise<string> {
  const [local, key] = [`http://${HOST}:${settings.port}`, env["QUORUMBOOK_ROOM_KEY"]];
  const call = async (path: string, request: HttpCall): Promise<Record<string, string | null>> => {
    const { status, json, text } = await httpJson(`${local}/api/auth/room/${path}`, {
      timeoutMs: 60_000,
      ...request,
    });
    if (status !== 200) throw new CommandError(`the room could not be opened: ${text}`);
    return json as Record<string, string | null>;
  };
  const { accessToken } = await call("host", { method: "POST", body: { key } });
  const headers = { authorization: `Bearer ${accessToken}` };
  const { code } = await call("code", { headers, ...(isNew && { method: "PUT", body: { open: true } }) });
  const [origin, ...others] = roomOrigins(settings, env);
  return [
    "",
    `  Quorumbook is ready:  ${await hostLink(env)}`,
    "",
    "  Open that link on this machine. It signs you in as the host, and shows the big screen with the QR code.",
    ...(env["QUORUMBOOK_ORIGIN"]
      ? ["  It works once, for ten minutes. Open it before the audience sees this terminal."]
      : []),
    "",
    ...networkAdvice(settings, env, virtualNetwork()).map((line) => `  ${line}`),
    "",
    `  phones  ${code ? `${origin ?? local}/join#invitation=${code}` : "the room is closed; open it on the big screen"}`,
    ...others.map((other) => `          this machine is also at ${other}; the big screen lets you choose`),
    `  data    ${settings.dataDir}`,
    "",
    "  Ctrl-C stops the room. Its guests and scores stay.",
    "",
    ...commandTable([
      ["print a new link for the host", typedCommand("host-link")],
      ["empty the room, once stopped", typedCommand("start --room --fresh")],
    ]),
    "",
  ].join("\n");
}
