// The rolling upgrade from each release before the newest.
import { describeUpgrade, RELEASES } from "./describe-upgrade.ts";

for (const release of RELEASES.slice(0, -1)) describeUpgrade(release);
