// @module-tag compatibility
// The rolling upgrade from the newest release that has an older version of the book.
import { describeUpgrade, LAST_TO_RAISE } from "./describe-upgrade.ts";

describeUpgrade(LAST_TO_RAISE);
