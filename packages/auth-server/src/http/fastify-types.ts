// The server with its schemas' types.
import type { TypeBoxTypeProvider } from "@fastify/type-provider-typebox";
import type {
  ContextConfigDefault,
  FastifyBaseLogger,
  FastifyInstance,
  FastifySchema,
  RawReplyDefaultExpression,
  RawRequestDefaultExpression,
  RawServerDefault,
  RouteGenericInterface,
  RouteHandlerMethod,
  RouteShorthandOptions,
} from "fastify";
import type { WRITE_ROUTES } from "./write-routes.ts";

export type Server = FastifyInstance<
  RawServerDefault,
  RawRequestDefaultExpression,
  RawReplyDefaultExpression,
  FastifyBaseLogger,
  TypeBoxTypeProvider
>;

type PathIn<Route, Method extends string> = Route extends `${Method} ${infer Path}` ? Path : never;
type AddWrite<Method extends string> = <const Schema extends FastifySchema>(
  path: PathIn<keyof typeof WRITE_ROUTES, Method>,
  options: RouteShorthandOptions<
    RawServerDefault,
    RawRequestDefaultExpression,
    RawReplyDefaultExpression,
    RouteGenericInterface,
    ContextConfigDefault,
    Schema,
    TypeBoxTypeProvider
  >,
  handler: RouteHandlerMethod<
    RawServerDefault,
    RawRequestDefaultExpression,
    RawReplyDefaultExpression,
    RouteGenericInterface,
    ContextConfigDefault,
    Schema,
    TypeBoxTypeProvider
  >,
) => unknown;

/** What the routes below /api/auth are added to. It takes only the writes that `WRITE_ROUTES` decides. */
export type App = Pick<Server, "get"> & {
  readonly [Method in "post" | "put" | "patch" | "delete"]: AddWrite<Uppercase<Method>>;
};
