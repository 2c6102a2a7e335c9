import { freeEntryPort } from "./kit/ports.ts";

export const findFreeEntryPort: (nodes: number, natsServers?: number) => Promise<number> = freeEntryPort;
