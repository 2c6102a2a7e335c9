// @module-tag slow
// The rolling upgrade from each release that rolling-upgrade.test.ts leaves out.
import { describeUpgrade, LAST_TO_RAISE, RELEASES } from "./describe-upgrade.ts";

for (const release of RELEASES) if (release !== LAST_TO_RAISE) describeUpgrade(release);
