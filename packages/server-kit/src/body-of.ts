/**
 * Returns the body of an answer, for a reader that may begin later. Node cancels an unread body when its response is
 * collected as garbage, and the reader then sees an empty body and no error. It leaves a locked body alone.
 */
export function bodyOf(response: Response): ReadableStream<Uint8Array> | undefined {
  return response.body?.pipeThrough(new TransformStream<Uint8Array, Uint8Array>());
}
