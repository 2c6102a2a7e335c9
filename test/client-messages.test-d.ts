// The client declares the WebSocket's messages with looser types, which programs for earlier releases rely on. Whatever
// a node sends must fit them, and they must have no message that a node never sends.
import type { ServerMessage, ShownMessage } from "@quorumbook/client";
import type { ServerMessage as Sent } from "@quorumbook/node-server";

type Read = ServerMessage | ShownMessage;
// The client says more of these: a row of prices begins with two numbers, and the game or fixture is always there.
declare const sent: Exclude<Sent, { type: "prices" | "gameCreated" | "fixtureChanged" }>;
declare const known: Read["type"];

sent satisfies Read;
known satisfies Sent["type"];
