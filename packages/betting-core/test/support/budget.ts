export { budget, PATIENCE_MS } from "@quorumbook/test-support/budget";
