type Wrapper<T> = (self: T, args: unknown[], original: () => unknown) => unknown;

export function wrapMethod<T extends object>(
  target: T,
  name: string,
  wrapper: Wrapper<T>,
): void {
  const original = Reflect.get(target, name) as (...args: unknown[]) => unknown;
  Reflect.set(target, name, function (this: T, ...args: unknown[]) {
    return wrapper(this, args, () => original.apply(this, args));
  });
}
