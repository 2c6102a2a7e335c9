// What the operator's commands share with a node. It loads no server.
export { namingEntry } from "./replication/book/apply-naming-failure.ts";
export { VERSION } from "./version.ts";
