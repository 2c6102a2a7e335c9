import type { RouteName } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { may } from "../../page/may.ts";

/** Shows its content to those who may call the route. */
export function May({ call, children }: { call: RouteName; children: ComponentChildren }) {
  return may(call) ? <>{children}</> : null;
}
