/** The loading, empty and error state of whatever is read. */
import type { ComponentChildren, VNode } from "preact";
import type { Loadable, Paged } from "../api/hooks.ts";
import { isPassing } from "../api/problem.ts";
import { Spinner } from "./button.tsx";
import { type Explanations, Problem } from "./problem.tsx";
import { common } from "./words.ts";

export const Loading = (): VNode => (
  <p class="text-body-secondary py-4 text-center" role="status" aria-busy="true">
    <Spinner /> {common.loading}
  </p>
);

export const Empty = ({ children }: { children: ComponentChildren }): VNode => (
  <div class="card card-body text-body-secondary text-center py-4 mb-3">{children}</div>
);

export function Loaded<T>({
  from: { data, error, refetch },
  explain,
  children,
}: {
  from: Loadable<T>;
  explain?: Explanations;
  children: (data: T) => ComponentChildren;
}): VNode {
  // What was read stays through an outage, with whatever is being typed into it.
  if (data !== undefined && (!error || isPassing(error))) return <>{children(data)}</>;
  if (!error) return <Loading />;
  return (
    <div class="mb-3">
      <Problem error={error} explain={explain} />
      <button type="button" class="btn btn-secondary" onClick={() => refetch()}>
        {common.again}
      </button>
    </div>
  );
}

/** A list with its states and its next page. */
export function Listed<T>({
  from,
  empty,
  children,
}: {
  from: Loadable<T[]> & Partial<Paged<T>>;
  empty: ComponentChildren;
  children: (items: T[]) => ComponentChildren;
}): VNode {
  return (
    <Loaded from={from}>
      {(items) => (
        <>
          {items.length === 0 && !from.more ? <Empty>{empty}</Empty> : children(items)}
          {from.more && <p class="d-none d-print-block">{common.notAllPrinted}</p>}
          {from.more && (
            <button
              type="button"
              class="btn btn-secondary w-100 mb-3"
              onClick={() => from.more?.()}
            >
              {common.more}
            </button>
          )}
        </>
      )}
    </Loaded>
  );
}
