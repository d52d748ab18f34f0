/**
 * Reads data from other services, and tolerates services that are unavailable. The calls are made on behalf of the
 * current user, so each service applies its own permission checks.
 */

import type { Call } from "#backbone";
import type { ActionName, ParamsOf, ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { isNotInstalled } from "#shared/installation/optional-services";

type ListItem<K extends ActionName> =
  ResultOf<K> extends { items: (infer T)[] } ? T : never;

export interface TolerantReader {
  /** Calls an action and returns its result. Returns null if the service is unavailable or not installed. */
  get<K extends ActionName>(action: K, params: ParamsOf<K>): Promise<ResultOf<K> | null>;
  /**
   * Calls a list action and returns the items of its first page. Returns an empty list if the service is unavailable or
   * not installed.
   */
  list<K extends ActionName>(action: K, params: ParamsOf<K>): Promise<ListItem<K>[]>;
  /** Returns whether any call so far has returned nothing because its service was unavailable. */
  isIncomplete(): boolean;
}

export function createTolerantReader(call: Call): TolerantReader {
  let isIncomplete = false;
  const get: TolerantReader["get"] = (action, params) =>
    call(action, params).catch((error: unknown) => {
      if (isNotInstalled(error)) return null;
      if (!isAppError(error) || error.status !== 503) throw error;
      isIncomplete = true;
      return null;
    });
  return {
    get,
    list: async (action, params) =>
      ((await get(action, params)) as { items: never[] } | null)?.items ?? [],
    isIncomplete: () => isIncomplete,
  };
}
