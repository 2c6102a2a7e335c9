/** The stream cannot be used, and will not become usable by waiting. */
export class StreamUnusable extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "StreamUnusable";
  }
}

export const KEEP_FOLDER = `Keep this node's folder, and see "A deleted or reverted stream" in docs/operate/nats.md`;

/** The stream lacks messages that this node has applied. */
export class StreamReverted extends StreamUnusable {
  constructor(evidence: string) {
    super(`the stream was reverted: ${evidence}. ${KEEP_FOLDER}`);
  }
}
