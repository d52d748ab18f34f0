/** Asks other services in the caller's name, so their own permissions apply. */

import type { Call } from "#backbone";
import type { ActionName, ParamsOf, ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { isNotInstalled } from "#shared/installation/optional-services";

type ItemOf<K extends ActionName> =
  ResultOf<K> extends { items: (infer T)[] } ? T : never;

export interface Reader {
  /** null: the service is unavailable, or not installed. */
  one<K extends ActionName>(action: K, params: ParamsOf<K>): Promise<ResultOf<K> | null>;
  /** The first page. Empty if the service is unavailable. */
  list<K extends ActionName>(action: K, params: ParamsOf<K>): Promise<ItemOf<K>[]>;
  hasMissed(): boolean;
}

export function readerOf(call: Call): Reader {
  let hasMissed = false;
  const one: Reader["one"] = (action, params) =>
    call(action, params).catch((error: unknown) => {
      if (isNotInstalled(error)) return null;
      if (!isAppError(error) || error.status !== 503) throw error;
      hasMissed = true;
      return null;
    });
  return {
    one,
    list: async (action, params) =>
      ((await one(action, params)) as { items: never[] } | null)?.items ?? [],
    hasMissed: () => hasMissed,
  };
}
