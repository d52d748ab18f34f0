import { deferred } from "../values/deferred.ts";

/** @throws the error made by `late` if the work takes longer than `ms`. The work continues, but its result is ignored */
export async function inTime<T>(
  ms: number,
  work: Promise<T>,
  late: () => Error,
): Promise<T> {
  const { promise, reject } = deferred<never>();
  const timer = setTimeout(() => reject(late()), ms);
  try {
    return await Promise.race([work, promise]);
  } finally {
    clearTimeout(timer);
  }
}
