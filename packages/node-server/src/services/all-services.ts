// All parts of a node, made once in game-node.ts. Only the code that assembles a node imports this.
import type { AccessServices } from "./access-services.ts";
import type { BackupServices } from "./backup-services.ts";
import type { SiteServices } from "./site-services.ts";
import type { StatusServices } from "./status-services.ts";

export type Services = AccessServices & BackupServices & SiteServices & StatusServices;
