// The rolling upgrade from the newest stored release.
import { describeUpgrade, RELEASES } from "./describe-upgrade.ts";

describeUpgrade(RELEASES.at(-1)!);
