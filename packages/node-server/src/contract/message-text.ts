import type { Encodable, ServerMessage } from "../socket/server-messages.ts";

export const messageText: (message: Encodable<ServerMessage>) => string = JSON.stringify;
