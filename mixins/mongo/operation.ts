/** The result of an operation in a transaction, which knows whether any code waits for it. */
export class Operation<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise;
  isAwaited = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isAwaited = true;
    return super.then(onValue, onError);
  }

  /** The transaction reports the error, so it must not end the process as an unhandled one. */
  markHandled(): void {
    super.then(undefined, () => {});
  }
}
