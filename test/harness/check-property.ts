import * as fc from "fast-check";

/** Runs a property like `fc.assert`, but returns the details of the run instead of throwing after a failure. */
export async function checkProperty<T>(
  property: fc.Property<T>,
  parameters: fc.Parameters<T>,
): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  await fc.assert(property, {
    ...parameters,
    noDefaultPlugins: true,
    plugins: [...(parameters.plugins ?? []), () => ({ onAllRunsComplete: resolve })],
  });
  return promise;
}
