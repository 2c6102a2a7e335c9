// The entry point as a library. It touches no signal and no variable of the process, so it can share one.
export { problemBody, problems } from "./answers.ts";
export { Gateway } from "./gateway.ts";
export { onReload } from "./on-reload.ts";
export { runGateway } from "./run-gateway.ts";
export { addressText, type GatewaySettings, readGatewaySettings, VARIABLES } from "./settings.ts";
export { kindOf } from "./repeat-rules.ts";
