// A message before it takes the form of its channel, and what became of it.

/** All of it is plain text. */
export interface Message {
  readonly title: string;
  readonly lines: readonly string[];
  /** The page that says more. */
  readonly path: string;
  /** A push service drops the message if the device stays off for longer. */
  readonly lifeSeconds: number;
}

/** No reason contains the receiver's address. */
export type Delivery =
  | { readonly type: "sent" }
  /** The receiver has surely not taken the message, so a later attempt cannot double it. */
  | { readonly type: "later"; readonly reason: string }
  /** It was refused for good, or it may have arrived. */
  | { readonly type: "failed"; readonly reason: string }
  /** The receiver does not exist any more. */
  | { readonly type: "gone"; readonly reason: string };
