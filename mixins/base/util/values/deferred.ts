export interface Deferred<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T) => void;
  readonly reject: (reason?: unknown) => void;
}

/**
 * Returns a promise with its `resolve` and `reject` functions. It replaces `Promise.withResolvers`, which Node 20
 * lacks.
 */
export function deferred<T>(): Deferred<T> {
  let resolvers: Omit<Deferred<T>, "promise"> = { resolve() {}, reject() {} };
  const promise = new Promise<T>((resolve, reject) => {
    resolvers = { resolve, reject };
  });
  return { promise, ...resolvers };
}
