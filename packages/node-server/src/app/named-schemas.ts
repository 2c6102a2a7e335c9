// The schemas that have a name in the OpenAPI document.
import { exportedSchemas, openChoice, pascalCase, problemSchemas } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { PROBLEMS } from "../contract/problem-codes.ts";
import { PROBLEM_FACTS } from "./problem-facts.ts";
import { EmptyBody } from "../contract/requests.ts";
import * as scalars from "../contract/scalars.ts";
import { SERVER_MESSAGES } from "../socket/server-messages.ts";
import { CLIENT_MESSAGES } from "../socket/socket-messages.ts";
import * as accounts from "../features/accounts/schemas.ts";
import * as archive from "../features/archive/schemas.ts";
import * as bets from "../features/bets/schemas.ts";
import * as changes from "../features/changes/schemas.ts";
import * as cluster from "../features/cluster/schemas.ts";
import * as customers from "../features/customers/schemas.ts";
import * as draws from "../features/draws/schemas.ts";
import * as fixtures from "../features/fixtures/schemas.ts";
import * as games from "../features/games/schemas.ts";
import { MultiplesTotals } from "../features/house/multiples-schemas.ts";
import * as house from "../features/house/schemas.ts";
import * as multiples from "../features/multiples/schemas.ts";
import * as payments from "../features/payments/schemas.ts";
import * as positions from "../features/positions/schemas.ts";
import * as receipts from "../features/receipts/schemas.ts";

interface Message {
  readonly properties: { readonly type: { readonly const: string } };
}

export function schemasOfRoutes(): Readonly<Record<string, unknown>> {
  const features = [accounts, archive, bets, cluster, customers, draws, fixtures, games, house, multiples];
  return exportedSchemas(
    { EmptyBody },
    scalars,
    ...features,
    { MultiplesTotals },
    changes,
    payments,
    positions,
    receipts,
  );
}

export function schemasOfRefusalsAndMessages(): Readonly<Record<string, unknown>> {
  const sent = Object.values(CLIENT_MESSAGES).map(({ schema }) => schema);
  const nameOf = ({ properties }: Message): string => `${pascalCase(properties.type.const)}Message`;
  const messages = [...sent, ...SERVER_MESSAGES].map((schema) => [nameOf(schema), schema] as const);
  const received = SERVER_MESSAGES.map((schema) => [schema.properties.type.const, nameOf(schema)] as const);
  return {
    ...problemSchemas(PROBLEMS, PROBLEM_FACTS),
    ...Object.fromEntries(messages),
    ClientMessage: { description: "What a client sends over the WebSocket at /ws", oneOf: sent },
    OtherMessage: Type.Object(
      { type: Type.String(), index: Type.Optional(scalars.Index) },
      { description: "A message that a later release has added. Skip it, but remember its `index`." },
    ),
    ServerMessage: {
      ...openChoice("type", Object.fromEntries(received), "OtherMessage"),
      description: `What a node sends over the WebSocket at /ws. ${scalars.OPEN_LIST}`,
    },
  };
}
